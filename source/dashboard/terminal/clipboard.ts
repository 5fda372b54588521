import { spawn } from 'node:child_process'
import { visibleText } from '../../basics/visible-text.ts'
import { isOverSsh } from '../../process/capabilities.ts'

/**
 * Returns a function that copies a text through the terminal, tmux and the system's clipboard program. It resolves with
 * whether a program took the text. Copies run one after another, so that the last text stays in the clipboard.
 */
export function createClipboard(
  write: (sequence: string) => void,
  environment: NodeJS.ProcessEnv = process.env,
  platform: NodeJS.Platform = process.platform,
): (text: string) => Promise<boolean> {
  let lastCopy = Promise.resolve(false)
  return text => {
    write(clipboardSequence(text, environment))
    lastCopy = lastCopy.then(async () => {
      const pipeToFirst = async (programs: readonly (readonly string[])[]): Promise<boolean> => {
        for (const words of programs) if (await pipeToProgram(words, showControls(text), environment)) return true
        return false
      }
      // tmux passes the text on with OSC 52, which some terminals ignore. So the system's program runs too.
      const results = await Promise.all(
        [environment.TMUX ? TMUX_PROGRAMS : [], listPrograms(environment, platform)].map(pipeToFirst),
      )
      return results.includes(true)
    })
    return lastCopy
  }
}

/** By default, tmux ignores OSC 52 from its programs. `-w` also fills the terminal's clipboard, and needs tmux 3.2. */
const TMUX_PROGRAMS = [
  ['tmux', 'load-buffer', '-w', '-'],
  ['tmux', 'load-buffer', '-'],
]

/** Over SSH, a program would fill the clipboard of the wrong machine. */
function listPrograms(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform): readonly (readonly string[])[] {
  if (isOverSsh(environment)) return []
  if (platform === 'darwin') return [['pbcopy']]
  return [
    ...(environment.WAYLAND_DISPLAY ? [['wl-copy']] : []),
    ...(environment.DISPLAY
      ? [
          ['xclip', '-selection', 'clipboard'],
          ['xsel', '--clipboard', '--input'],
        ]
      : []),
    ...(environment.WSL_DISTRO_NAME ? [['clip.exe']] : []),
  ]
}

/** Under X11 and Wayland, a child of the program holds the text. It is detached, so that it outlives this terminal. */
function pipeToProgram(
  [program = '', ...words]: readonly string[],
  text: string,
  env: NodeJS.ProcessEnv,
): Promise<boolean> {
  return new Promise<boolean>((resolve, reject) => {
    const signal = AbortSignal.timeout(MAX_COPY_MS)
    const child = spawn(program, words, {
      env,
      signal,
      killSignal: 'SIGKILL',
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    })
    child.on('error', reject).on('exit', code => resolve(code === 0))
    // clip.exe does not read UTF-8.
    child.stdin.on('error', reject).end(text, program === 'clip.exe' && /\P{ASCII}/u.test(text) ? 'utf16le' : 'utf8')
  }).catch(() => false)
}

const MAX_COPY_MS = 2000

/**
 * The escape sequence that copies a text to the clipboard of the terminal (OSC 52). It also works over SSH. tmux
 * handles the plain sequence with `set-clipboard on` and passes the wrapped one through with `allow-passthrough on`, so
 * it gets both. screen passes wrapped sequences through if they are short. Over SSH, TERM is the only sign of them, and
 * `screen` can mean either.
 */
export function clipboardSequence(text: string, { TMUX, STY, TERM = '' }: NodeJS.ProcessEnv = process.env): string {
  const data = Buffer.from(showControls(text)).toString('base64')
  const plain = `${ESC}]52;c;${data}${BEL}`
  if (TMUX) return `${plain}${ESC}Ptmux;${plain.replaceAll(ESC, ESC + ESC)}${END}`
  if (STY) return wrapForScreen(plain)
  return TERM.startsWith('screen') ? plain + wrapForScreen(plain) : plain
}

/** Text from the cluster may be pasted into a shell: it must not end the paste or run a command. */
const showControls = (text: string): string => text.replace(CONTROL_CHARACTERS, control => visibleText(control))

const CONTROL_CHARACTERS = /(?![\n\t])\p{Cc}/gu

const wrapForScreen = (sequence: string): string =>
  (sequence.match(/.{1,200}/gs) ?? []).map(piece => `${ESC}P${piece}${END}`).join('')

const ESC = '\u001b'
const BEL = '\u0007'
const END = `${ESC}\\`
