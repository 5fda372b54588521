/** Names of the built-in scenarios, the default first. Kept apart from the texts, so `--help` does not load them. */
export const SCENARIO_NAMES = [
  'quiet-day',
  'tutorial',
  'lost-leader',
  'lost-quorum',
  'crash-loop',
  'stuck-update',
  'two-zones',
  'full-disk',
  'split-network',
  'home-lab',
  'real-stacks',
  'thousand-nodes',
  'high-availability',
  'maintenance',
  'lifecycle',
  'first-swarm',
  'one-machine',
] as const

export type ScenarioName = (typeof SCENARIO_NAMES)[number]

/** Short descriptions for lists. The `about` of each scenario is longer. */
export const SCENARIO_SUMMARIES: Readonly<Record<ScenarioName, string>> = {
  'quiet-day': 'a small shop: updates, busy hours, a failure now and then',
  tutorial: 'for the tutorial: nothing happens until you act',
  'lost-leader': 'the leader fails, another takes over, the first returns',
  'lost-quorum': 'two of three managers fail and come back',
  'crash-loop': 'a new version that keeps crashing',
  'stuck-update': 'an update that pauses, another that rolls back',
  'two-zones': 'services spread over two zones that get disconnected',
  'full-disk': 'a full disk, a wrong clock, tasks near their memory limit',
  'split-network': 'closed ports and a small MTU, for check-network',
  'home-lab': 'one manager, two workers, a database with a volume',
  'real-stacks': '60 services in 10 stacks, named as in production',
  'thousand-nodes': '1,000 nodes and 10,000 tasks',
  'high-availability': 'for the lessons: promote workers, lose the quorum',
  maintenance: 'for the lessons: maintain nodes, replace managers',
  lifecycle: 'for the lessons: create, update and roll back a service',
  'first-swarm': 'for the lessons: three machines without a swarm',
  'one-machine': 'for the lessons: one machine, updates without downtime',
}
