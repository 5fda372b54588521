/** A process that `docker exec` has added to a container. Its ID is also the ID of its stream. */
export type SimulatedExec = {
  readonly id: string
  readonly machine: string
  readonly containerId: string
  readonly command: readonly string[]
  readonly isTty: boolean
  readonly hasInput: boolean
  state: 'created' | 'running' | 'ended'
  /** While a shell runs: the exit code of its last command. */
  exitCode: number
  columns: number
  rows: number
  /** The characters that a shell has received since the last line break. */
  line: string
}
