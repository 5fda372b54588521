import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import { maskSetting, maskTextStrictly } from '../../swarm/masking/mask-text.ts'
import { PLANNABLE_OBJECTS } from './plannable-command.ts'

/**
 * A docker command for the journal and for recordings. It keeps its names, its flags, and the values that a recorded
 * spec has too. `null` if it has options before its verb.
 */
export function formatJournalCommand([, object = '', verb = '', ...rest]: readonly string[]): string | null {
  if (!PLANNABLE_OBJECTS.includes(object) || !/^[a-z-]+$/.test(verb)) return null
  const words: ShellWord[] = ['docker', object, verb]
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name, joined] = /^(--[a-z][a-z\d-]*|-[a-z])(?:=(.*))?$/s.exec(word) ?? []
    if (name === undefined) {
      if (word.startsWith('-')) return formatShellCommand([...words, HIDDEN])
      words.push(word)
      // The words after the image are the container's arguments.
      if (object === 'service' && verb === 'create' && rest.length > 0) return formatShellCommand([...words, HIDDEN])
      continue
    }
    const flag = name === '-d' && object === 'network' ? '--driver' : (LONG_FLAGS[name] ?? name)
    if (SWITCH.test(flag)) words.push(joined === undefined ? flag : `${flag}=${joined}`)
    else words.push(flag, maskValue(flag, joined ?? rest.shift() ?? ''))
  }
  return formatShellCommand(words)
}

const HIDDEN: ShellWord = { maskedAfter: '' }

/** Recordings drop all arguments of a command with a short flag. */
const LONG_FLAGS: Readonly<Record<string, string>> = {
  '-c': '--compose-file',
  '-d': '--detach',
  '-e': '--env',
  '-l': '--label',
  '-o': '--opt',
  '-p': '--publish',
  '-q': '--quiet',
  '-t': '--tty',
  '-u': '--user',
  '-w': '--workdir',
}

const SWITCH =
  /^(?:-f|--(?:detach|quiet|force|rollback|prune|init|tty|read-only|no-[a-z-]+|with-registry-auth|attachable|internal|ingress|ipv[46]|config-only|autolock|rotate|pretty))$/

const PUBLIC_VALUE_FLAG =
  /^--(?:name|image|mode|user|workdir|role|availability|compose-file|resolve-image|(?:log-)?driver|scope|isolation|cert-expiry|dispatcher-heartbeat|ip-range|subnet|gateway|endpoint-mode|task-history-limit|[a-z-]+-rm|health-(?!cmd).+|(?:replicas|limit|reserve|update|rollback|restart|stop|publish|network|secret|config|constraint|placement|host|dns|cap|group|ulimit|sysctl|generic|max)[a-z-]*)$/

function maskValue(flag: string, value: string): ShellWord {
  const isHarmless = maskTextStrictly(value) === value
  const [, name, setting = ''] = /^([^=]*)=(.*)$/s.exec(value) ?? []
  if (name === undefined && !isHarmless) return HIDDEN
  if (/^--env(?:-add|-rm)?$/.test(flag)) return setting === '' ? value : { maskedAfter: `${name}=` }
  if (/^--(?:(?:container-)?label(?:-add|-rm)?|(?:log-)?opt)$/.test(flag))
    return maskSetting(name ?? '', setting) === setting ? value : { maskedAfter: `${name}=` }
  const isPlainMount =
    flag.startsWith('--mount') && isHarmless && !value.includes('volume-opt') && !value.includes('volume-label')
  return (PUBLIC_VALUE_FLAG.test(flag) || isPlainMount) && !value.includes('driver-opt') ? value : HIDDEN
}
