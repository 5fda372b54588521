type AdvisedCommand = {
  readonly pattern: RegExp
  /** Why the command does no harm in any swarm. */
  readonly reason: string
  /** How its flags of `docker service update` change a spec, for the tests that follow the advice on the simulator. */
  readonly flags?: Record<string, (spec, text: string) => void>
}

const set = (path: string, parse: (text: string) => unknown) => (spec, text: string) => {
  const keys = path.split('.')
  let parent = spec
  for (const key of keys.slice(0, -1)) parent = parent[key] ??= {}
  parent[keys.at(-1)] = parse(text)
}

const mebibytes = (text: string) => Number.parseInt(text, 10) * 2 ** 20

/** The commands that a remedy may print, apart from those of swarmtop's own operations. */
export const ADVISED_COMMANDS: readonly AdvisedCommand[] = [
  { pattern: /^docker (?:service (?:ps|logs)|node ps|(?:volume )?inspect) /, reason: 'only shows something' },
  { pattern: /^(?:docker volume inspect .* \| xargs )?sudo du /, reason: 'only shows something' },
  { pattern: /^(?:journalctl|docker network (?:ls|inspect))\b/, reason: 'only shows something' },
  { pattern: /^docker system df$/, reason: 'only shows something' },
  { pattern: /^docker swarm join-token (?:manager|worker)$/, reason: 'only shows the command for another machine' },
  { pattern: /^sudo timedatectl set-ntp true$/, reason: 'sets only the clock' },
  {
    pattern: /^docker swarm ca --rotate$/,
    reason: 'nodes keep their old certificates until they have new ones; waits for nodes that are Down',
  },
  { pattern: /^docker stop \w+$/, reason: 'stops a container that Swarm has told to stop' },
  { pattern: /^docker plugin (?:ls|install \S+)$/, reason: 'changes no service' },
  { pattern: /^docker pull \S+$/, reason: 'changes no service' },
  { pattern: /^docker volume update --availability active \S+$/, reason: 'tasks that run keep running' },
  {
    pattern: /^docker service update --with-registry-auth \S+$/,
    reason: 'replaces no task, unless it resumes an update',
  },
  {
    pattern: /^docker service update --image [^\s@]+ \S+$/,
    reason: 'replaces a digest that no node can pull; its warning names the newer version',
    flags: { '--image': set('TaskTemplate.ContainerSpec.Image', String) },
  },
  {
    pattern:
      /^docker service update --update-order stop-first (?:(?:--update-parallelism 0 )?--force|--image \S+) \S+$/,
    reason: 'continues an update that waits, or repeats it after its rollback',
    flags: {
      '--update-order': set('UpdateConfig.Order', String),
      '--update-parallelism': set('UpdateConfig.Parallelism', Number),
    },
  },
  { pattern: /^docker service update --update-order stop-first \S+$/, reason: 'replaces no task' },
  {
    pattern: /^docker service update --restart-(?:condition any|window 1h) \S+$/,
    reason: 'starts a service that is down',
    flags: {
      '--restart-condition': set('TaskTemplate.RestartPolicy.Condition', String),
      '--restart-window': set('TaskTemplate.RestartPolicy.Window', text => Number.parseInt(text, 10) * 3_600e9),
    },
  },
  {
    pattern: /^docker service update --limit-memory \d+M \S+$/,
    reason: 'replaces tasks that are killed at the old limit',
    flags: { '--limit-memory': set('TaskTemplate.Resources.Limits.MemoryBytes', mebibytes) },
  },
  {
    pattern: /^docker service update --(?:reserve-cpu|reserve-memory|generic-resource-rm|log-driver|constraint-rm) .+$/,
    reason: 'lets a pending task start; its instruction warns of local data',
    flags: {
      '--reserve-memory': set('TaskTemplate.Resources.Reservations.MemoryBytes', mebibytes),
      '--constraint-rm': ({ TaskTemplate: { Placement } }, text) => {
        Placement.Constraints = Placement.Constraints.filter(one => one !== text)
      },
    },
  },
  {
    pattern: /^docker service update --constraint-add node\.(?:hostname|id)==\S+ \S+$/,
    reason: 'brings a service back to its data, on a node that takes tasks',
    flags: {
      '--constraint-add': ({ TaskTemplate: { Placement } }, text) => {
        Placement.Constraints = [...(Placement.Constraints ?? []), text]
      },
    },
  },
  {
    pattern: /^docker service update (?:\S+ )+--constraint-add node\.(?:hostname|id)==\S+ (?:\S+ )*\S+$/,
    reason: 'returns a service to an earlier version, on the node with its data',
  },
  {
    pattern: /^docker service update --replicas-max-per-node \d+ \S+$/,
    reason: 'a higher limit replaces no task',
    flags: { '--replicas-max-per-node': set('TaskTemplate.Placement.MaxReplicas', Number) },
  },
]
