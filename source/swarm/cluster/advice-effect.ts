/**
 * Says what happens to an operator who follows a piece of advice to the letter. A sentence with several ways has the effect
 * of its most dangerous one. `operations/remedies/effect-rules.ts` has the rule for each effect.
 */
export type AdviceEffect =
  /** Changes nothing: read a log, check a firewall, wait. */
  | 'look'
  /** Starts, activates, unlocks or reconnects a node. */
  | 'bring-back'
  /** Lets a task start where it could not: a label, a weaker constraint, a new path, a higher limit, one more replica. */
  | 'run-elsewhere'
  /** Limits a service to a node. */
  | 'tie'
  /** Copies or restores data over a volume. */
  | 'overwrite-data'
  /** Rolls a service back. */
  | 'go-back'
  /** Gives a service a build that it may never have run. */
  | 'new-version'
  /** Restarts the tasks of a service after an exit with 0 too. */
  | 'repeat'
  | 'other'
