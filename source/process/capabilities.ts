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

/** Assumes 256 colours for a TERM that Node does not recognize, because ssh does not pass COLORTERM on. */
function detectColourDepth(environment: NodeJS.ProcessEnv, stream: ColourfulStream): Depth {
  // An empty NO_COLOR has no effect (https://no-color.org), but Node would turn colours off.
  const { NO_COLOR: _, TERM = '', ...others } = environment
  const bits = stream.getColorDepth?.({ ...others, TERM: hasFewColours(TERM) ? TERM : 'xterm-256color' }) ?? 1
  if (bits === 1) return 1
  // FORCE_COLOR=1 does not take away the colours that TERM names.
  return bits >= 8 || TERM.includes('-256') ? 256 : 16
}

/** GNU screen puts its name before that of the terminal around it, as in `screen.xterm`. */
const hasFewColours = (term: string): boolean =>
  FEW_COLOURS_NAME.test(term.replace(/^screen\./, '')) || FEW_COLOURS_SUFFIX.test(term)

const FEW_COLOURS_NAME = /^(?:|dumb|unknown|ansi|cons25|linux|vt\d.*|xterm|rxvt(?:-unicode)?|screen(?:-bce|-w)?)$/
const FEW_COLOURS_SUFFIX = /-(?:m|mono|\d{0,2}color)$/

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
