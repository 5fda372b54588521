import { stripVTControlCharacters } from 'node:util'

/** Leaves out colours and repeated lines. Without a terminal, the docker CLI prints its progress again and again. */
export function listOutputLines(output: string): readonly string[] {
  const lines = stripVTControlCharacters(output)
    .split(/\r?\n|\r/)
    .map(line => line.replaceAll('\t', '  ').trimEnd())
  return lines.filter((line, index) => line !== '' && line !== lines[index - 1])
}

/** The output without the docker CLI's progress and its usual notices. */
export const listMessages = (output: string): readonly string[] =>
  listOutputLines(output).filter(line => !ROUTINE.test(line))

/** The error with which a failed command has ended; `''` if it has printed none. */
export function findLastError(output: string): string {
  const lines = listMessages(output).filter(
    line => !isIgnoredKeyNotice(line) && !/^(?:Usage: |(?:See|Run) 'docker .*--help')/.test(line),
  )
  const heading = lines.findLastIndex(line => ERROR_HEADING.test(line))
  return lines
    .slice(heading)
    .map(line => line.trim())
    .join(' ')
}

/** These errors continue in the next lines. */
const ERROR_HEADING =
  /^(?:compose file contains unsupported options:|yaml: unmarshal errors:|\d+ error\(s\) decoding:|decoding failed due to|invalid interpolation format)/i

export const DAEMON_ERROR = 'Error response from daemon: '

/** Swarm's refusal to update a secret or config with other content. */
export const OTHER_CONTENT = 'only updates to Labels are allowed'

/** Replaces `OTHER_CONTENT`, which names neither the cause nor a way out. */
export const explainOtherContent = (kind: string, name: string): string =>
  `a ${kind} can't change. Give it a new "name:" in the stack file, or use :rotate ${name} FILE`

/** Whether the line is part of the docker CLI's notice about keys of a stack file that it ignores. */
export const isIgnoredKeyNotice = (line: string): boolean =>
  /^(?:Ignoring (?:unsupported|deprecated) options:|container_name: Setting |expose: Exposing )/.test(line)

/** A port whose address the docker CLI has dropped. `published`: one port, a range, or `''` if Swarm chooses it. */
export type IgnoredAddress = {
  readonly address: string
  readonly published: string
  readonly target: number
  readonly protocol: string
}

/** `null` for other lines. Source: docker/cli opts/swarmopts/port.go (ConvertPortToPortConfig) */
export function readIgnoredAddress(line: string): IgnoredAddress | null {
  const [, address, published = '', target, protocol = ''] = IGNORED_ADDRESS.exec(line) ?? []
  // Old versions also warn of `::`, which means every address.
  return address === undefined || address === '::' ? null : { address, published, target: Number(target), protocol }
}

/** Also matches a line whose address or port is masked. */
export const isIgnoredAddressNotice = (line: string): boolean => line.includes('ignoring IP-address (')

const IGNORED_ADDRESS = /ignoring IP-address \(\[?([\da-f.:]+)\]?:([\d-]*):(\d+)\/(\w+)\)/i

const STEP = '(?:Creating|Updating|Removing) (?:service|network|secret|config)'

const NOTICES = [
  'Since --detach=false was not specified, tasks will be created in the background\\.',
  'In a future release, --detach=false will become the default\\.',
  'possibly leading to different nodes running different',
  'versions of the image\\.',
]

const ROUTINE = new RegExp(
  `^(?:${[
    `${STEP} \\S+(?: \\(id: \\w+\\))?`,
    ...NOTICES,
    'image \\S+ could not be accessed on a registry to record',
    'its digest\\. Each node will access \\S+ independently,',
    '(?:overall progress|job progress|active tasks): .*',
    'verify: (?:Waiting \\d+ seconds|Service .*converged).*',
    '(?:\\d+/\\d+|[\\da-z]{12}):(?: +(?:new|pending|assigned|accepted|preparing|ready|starting|running|complete))?',
    '\\S+ scaled to \\d+',
    'exit status \\d+',
  ].join('|')})$`,
)

/** The fixed words of the docker CLI. A mask in them would show that a password is `secret` or `default`. */
export const DOCKER_WORDS = new RegExp(
  [`^${STEP} `, ...NOTICES, 'failed to (?:create|update|remove) (?:service|network|secret|config) ', DAEMON_ERROR].join(
    '|',
  ),
  'gm',
)
