import type { SimulationOptions, SourceOptions } from '../../connections/find-source.ts'
import type { GivenOptions } from '../../dashboard/options.ts'
import type { MachineAction } from '../../swarm/api/simulation.ts'
import type { CompletionShell, ManualPage } from './commands.ts'
import type { FlagCommand } from './flags.ts'

/** The result of reading a command line. `usage`: one sentence about an error in it (exit code 64). */
export type ParsedCommand =
  | { readonly kind: 'dashboard'; readonly options: GivenOptions }
  /** `waitMs`: how long a swarm may have no leader. */
  | {
      readonly kind: 'status'
      readonly asJson: boolean
      readonly waitMs: number
      readonly options: GivenOptions
    }
  /** `command`: the user's shell command; null: problems are only printed. `forMs`: how long a problem has to last. */
  | {
      readonly kind: 'watch'
      readonly command: string | null
      readonly forMs: number
      /** 0: a failed command is not repeated. */
      readonly retryMs: number
      readonly heartbeat: string | null
      readonly options: GivenOptions
    }
  /** `names`: of stacks and services. `forMs`: how long tasks must have run; null: by the settings of each service. */
  | {
      readonly kind: 'wait'
      readonly names: readonly string[]
      readonly forMs: number | null
      readonly timeoutMs: number
      readonly options: GivenOptions
    }
  | { readonly kind: 'print-config'; readonly options: GivenOptions }
  /** The simulator alone. `directory`: for its sockets, as given. */
  | { readonly kind: 'simulate'; readonly options: SimulationOptions; readonly directory: string }
  | { readonly kind: 'machine'; readonly action: MachineAction; readonly name: string; readonly directory: string }
  | { readonly kind: 'machine-list'; readonly directory: string }
  /** `from`, `to`: as given; null: the beginning and the end of the recording. */
  | { readonly kind: 'report'; readonly file: string; readonly from: string | null; readonly to: string | null }
  /** Exports a recording, or the current state of another source. */
  | {
      readonly kind: 'export'
      readonly source: SourceOptions
      readonly isScrubbed: boolean
      readonly output: string
      readonly waitMs: number
    }
  /** `words`: the command to plan. */
  | {
      readonly kind: 'plan'
      readonly words: readonly string[]
      readonly format: OutputFormat
      readonly hasWhatIf: boolean
      readonly waitMs: number
      readonly options: GivenOptions
    }
  /** `words`: nodes and labels; empty for each node and zone in turn. */
  | {
      readonly kind: 'what-if'
      readonly words: readonly string[]
      readonly format: OutputFormat
      readonly measuresMemory: boolean
      readonly waitMs: number
      readonly options: GivenOptions
    }
  /** `network`: null for all overlay networks. `image`: of the probes; null without traffic. */
  | {
      readonly kind: 'check-network'
      readonly network: string | null
      readonly image: string | null
      readonly triesPorts: boolean
      readonly skipsDrained: boolean
      readonly asJson: boolean
      readonly waitMs: number
      readonly options: GivenOptions
    }
  | ({ readonly kind: 'render' } & RenderOptions)
  /** `command`: null for the help about all commands. */
  | { readonly kind: 'help'; readonly command: FlagCommand | null }
  /** `page`: null for the list of pages. */
  /** `anchor`: a section, or null for the whole page. */
  | {
      readonly kind: 'manual'
      readonly page: ManualPage
      readonly anchor: string | null
      readonly isAscii: boolean
      readonly hasColour: boolean
    }
  | { readonly kind: 'manual-list' }
  | { readonly kind: 'manual-search'; readonly words: readonly string[] }
  | { readonly kind: 'version' }
  | { readonly kind: 'completion'; readonly shell: CompletionShell }
  /** Prints the names of the docker contexts, for the completion scripts. */
  | { readonly kind: 'context-names' }
  | { readonly kind: 'usage'; readonly text: string }

export type OutputFormat = 'text' | 'json' | 'markdown'

/** Null: the flag is not given. */
export type RenderOptions = {
  /** A tape or a cast. */
  readonly file: string
  /** Files to write instead of those that the tape names; empty: those of the tape. */
  readonly outputs: readonly string[]
  readonly showsKeys: boolean
  readonly fontFile: string | null
  readonly fontSize: number | null
  /** These four are only for a cast. The times are counted from its start. */
  readonly fromMs: number | null
  readonly toMs: number | null
  readonly speed: number | null
  readonly maxPauseMs: number | null
}
