import type { ShellWord } from '../../basics/shell-command.ts'
import { hasSecretPart } from '../masking/mask-text.ts'
import {
  advise,
  DISK_FULL,
  type ErrorStep,
  type Failure,
  type Fix,
  fixWithFlags,
  PLUGIN_MISSING,
  readEngineLog,
} from './known-error.ts'

/**
 * A log driver is part of the engine: it connects from the node, not from the networks of the container.
 * Source: moby/moby daemon/container/container.go (startLogging), daemon/logger
 */
export const LOG_DRIVER: ErrorStep = {
  name: 'log driver',
  marker: /failed to initialize logging driver|logging plugin/,
  errors: [
    {
      sentence: /unknown log opt '([^']*)' for (\S+) log driver/,
      cause: (_, option, driver) => `The log driver ${driver} has no option ${option}`,
      fixes: (failure, option) => [setLogOption(failure, 'Correct the log option, or remove it', option, null)],
    },
  ],
  details: [
    PLUGIN_MISSING,
    DISK_FULL,
    {
      sentence: /\blookup ([^\s:]+)(?: on |: )/,
      cause: ({ node }, host) => `The log driver on ${node} can't resolve ${host}`,
      guess: (_, host) => (host.includes('.') ? '' : 'It does not see the names of services'),
      fixes: ({ node }) => [
        advise('other', `Give the log driver an address that ${node} itself can resolve and reach`),
      ],
    },
    {
      sentence: /dial unix \/run\/docker\/plugins\//,
      cause: ({ node }) => `The log plugin on ${node} does not answer`,
      fixes: ({ node }) => [advise('other', `On ${node}, disable the plugin and enable it again`), readEngineLog(node)],
    },
    {
      // Only directly after the step: a cloud's driver also connects to the source of its credentials.
      sentence: /logging driver: (?:gelf: [^:]*: \S+ )?dial \w+ (\S+): (?:connect: |i\/o timeout)/,
      cause: ({ node }, address) => `The log driver on ${node} can't reach its collector at ${address}`,
      fixes: reachCollector,
    },
    {
      sentence: /Unix syslog delivery error|journald is not enabled on this host/,
      cause: ({ node }) => `The log driver needs syslog or journald, which does not run on ${node}`,
      fixes: ({ node }) => [advise('other', `Start it on ${node}, or choose another log driver`)],
    },
    {
      sentence: /The specified log group does not exist/,
      cause: () => 'The log group does not exist in CloudWatch',
      fixes: failure => [
        advise('other', 'Create the group'),
        setLogOption(failure, 'Or add the log option awslogs-create-group=true', 'awslogs-create-group', 'true'),
      ],
    },
    {
      sentence: /: ([\w-]+) is (?:expected|a required parameter)$/,
      cause: (_, option) => `The log driver needs the option ${option}`,
      fixes: (failure, option) => [
        setLogOption(failure, `Add the log option ${option} with its value`, option, { maskedAfter: `${option}=` }),
      ],
    },
    {
      sentence: /invalid size: '([^']*)'/,
      cause: (_, size) => `A log option needs a size, and has '${size}'`,
      fixes: (failure, size) => {
        const instruction = 'Give the option a size such as 10m'
        const options = Object.entries(failure.service?.settings.logDriver?.options ?? {})
        const [name] = options.find(([key, value]) => key.endsWith('size') && value === size) ?? []
        return [name === undefined ? advise('other', instruction) : setLogOption(failure, instruction, name, '10m')]
      },
    },
  ],
}

function reachCollector(failure: Failure): readonly Fix[] {
  const isFluentd = failure.service?.settings.logDriver?.name === 'fluentd'
  const async = 'Or add the log option fluentd-async=true: tasks then start without the collector'
  return [
    advise('other', 'Start the collector, or correct its address in the log options'),
    ...(isFluentd ? [setLogOption(failure, async, 'fluentd-async', 'true')] : []),
  ]
}

/**
 * The docker CLI ignores `--log-opt` without `--log-driver`, and replaces all options. So the command repeats the others,
 * with their secrets masked. `value`: `null` removes the option; a masked word is left for the user to fill in.
 * Source: docker/cli cli/command/service/update.go (updateLogDriver)
 */
function setLogOption({ service }: Failure, instruction: string, option: string, value: ShellWord | null): Fix {
  const driver = service?.settings.logDriver ?? null
  // The driver is the default of the swarm or of the node.
  if (driver === null) return advise('other', instruction)
  const kept = Object.entries(driver.options)
    .filter(([name]) => name !== option)
    .map(
      ([name, text]): ShellWord =>
        hasSecretPart(name, text) || URL_WITH_PATH.test(text) ? { maskedAfter: `${name}=` } : `${name}=${text}`,
    )
  const added = value === null ? [] : [typeof value === 'string' ? `${option}=${value}` : value]
  return fixWithFlags(
    'other',
    instruction,
    '--log-driver',
    driver.name,
    ...[...kept, ...added].flatMap(word => ['--log-opt', word]),
  )
}

/** Some collectors take their token in the path or the query. */
const URL_WITH_PATH = /^https?:\/\/[^/?]+[/?]./i
