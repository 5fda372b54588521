import type { Depth, Terminal } from '../text/theme/terminal.ts'

type ColourfulStream = { readonly getColorDepth?: (environment?: object) => number }

/** Colours and characters of the terminal, from the options, TERM and the environment. `stream`: standard output. */
export function detectTerminal(
  { hasColour, isAscii }: { readonly hasColour: boolean; readonly isAscii: boolean },
  environment: NodeJS.ProcessEnv,
  stream: ColourfulStream,
): Terminal {
  return {
    depth: hasColour ? detectColourDepth(environment, stream) : 1,
    charset: isAscii ? 'ascii' : environment.TERM === 'linux' ? 'console' : 'unicode',
  }
}

/** Node does not recognize 256 colours in every TERM: `screen-256color` is missing. */
function detectColourDepth(environment: NodeJS.ProcessEnv, stream: ColourfulStream): Depth {
  // An empty NO_COLOR has no effect (https://no-color.org), but Node would turn colours off.
  const { NO_COLOR: _, ...others } = environment
  const bits = stream.getColorDepth?.(others) ?? 1
  if (bits > 1 && /-256(color)?$/.test(environment.TERM ?? '')) return 256
  if (bits >= 8) return 256
  return bits >= 4 ? 16 : 1
}

/**
 * Whether the terminal uses UTF-8, according to its locale. macOS sets LC_CTYPE to just `UTF-8`. Without a locale, as
 * in many containers, most terminals use it.
 * Source: POSIX, Base Definitions 8.2: the first variable that is set and not empty counts.
 */
export function isUtf8Locale({ LC_ALL, LC_CTYPE, LANG }: NodeJS.ProcessEnv): boolean {
  const locale = LC_ALL || LC_CTYPE || LANG || ''
  return locale === '' || /utf-?8/i.test(locale)
}

export const isOverSsh = ({ SSH_CONNECTION = '', SSH_TTY = '' }: NodeJS.ProcessEnv): boolean =>
  SSH_CONNECTION !== '' || SSH_TTY !== ''

export const isInGnuScreen = ({ STY = '' }: NodeJS.ProcessEnv): boolean => STY !== ''

/** Says why the dashboard can't run on this terminal and how to correct that. Null if it can run. */
export function explainUnusableTerminal({ TERM = '' }: NodeJS.ProcessEnv): string | null {
  if (TERM === 'dumb') {
    return "The dashboard can't run with TERM=dumb: set TERM to your terminal, as in TERM=xterm-256color"
  }
  if (TERM !== '') return null
  return "The dashboard can't run without TERM: set it to your terminal, as in TERM=xterm-256color"
}
