import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import type { HostLogin } from '../../connections/log-in.ts'
import type { Exec } from '../../engine/nodes/exec.ts'

/** A process in a container. `heading`: untrusted text. `program`: the words of a local command that runs it. */
export type Shell = {
  readonly heading: string
  readonly isCommand: boolean
  readonly process: Exec | { readonly program: readonly string[] }
}

/** The line that keeps the output on the screen until the user presses a key that `isAnswer` accepts. */
export type EndPrompt = { readonly text: string; readonly isAnswer: (keys: string) => boolean }

/**
 * `null` if the user has ended the shell. If it ends by itself, the user may be typing a line, which must not reach the
 * dashboard. `exitCode`: `null` if the connection ended first.
 */
export function findEndPrompt(isCommand: boolean, exitCode: number | null): EndPrompt | null {
  const reason = exitCode === null ? 'The connection has ended' : `Exit code ${exitCode}`
  if (exitCode === null || exitCode === EXIT_SIGKILL)
    return { text: `${reason}. Press Enter to return to swarmtop.`, isAnswer: keys => /[\r\n\u0003]/.test(keys) }
  return isCommand ? { text: `${reason}. Press a key to return to swarmtop.`, isAnswer: () => true } : null
}

export type OpenedFile = { readonly name: string; readonly text: string | Uint8Array }

/** `text`: the bytes, decoded. `hasFailed`: the editor has ended with an error, as vi does with `:cq`. */
export type SavedFile = { readonly text: string; readonly bytes: Uint8Array; readonly hasFailed: boolean }

/** What effects can do with the terminal of this process. */
export type TerminalPort = {
  /** Copies the text to the clipboard. Resolves with false if only the terminal was asked, which may ignore that. */
  readonly copy: (text: string) => Promise<boolean>
  readonly ring: () => void
  /**
   * Opens the file in the user's pager or editor. Resolves when that is closed, with a sentence if it could not run.
   */
  readonly open: (program: 'pager' | 'editor', file: OpenedFile) => Promise<string | null>
  /** Opens the file in the user's editor. Resolves with the saved file, or with a sentence if there is none. */
  readonly edit: (file: OpenedFile) => Promise<SavedFile | string>
  /** Gives the terminal to the shell. Resolves with its exit code; `null` if the connection ended first. */
  readonly openShell: (shell: Shell) => Promise<number | null>
  /** Gives the terminal to ssh. Resolves with whether a login has worked. Omitted if ssh must not ask. */
  readonly logIn?: (hosts: readonly HostLogin[]) => Promise<boolean>
  readonly close: () => void
}

/** For programs that draw nothing. */
export const NO_TERMINAL: TerminalPort = {
  copy: async () => false,
  ring: () => {},
  open: async () => 'There is no terminal to open a program in',
  edit: async () => 'There is no terminal to open a program in',
  openShell: () => Promise.reject(new Error('there is no terminal')),
  close: () => {},
}

/** `quit`: ends the program. */
export type ProgramTerminal = Omit<TerminalPort, 'close'> & { readonly quit: () => void }
