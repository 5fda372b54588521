import { advise, DISK_FULL, type Failure, type Fix, PLUGIN_MISSING, readEngineLog, type Step } from './known-error.ts'

/**
 * A log driver is part of the engine: it connects from the node, not from the networks of the container.
 * Source: moby/moby daemon/container/container.go (startLogging), daemon/logger
 */
export const LOG_DRIVER: Step = {
  name: 'log driver',
  marker: /failed to initialize logging driver|logging plugin/,
  errors: [
    {
      sentence: /unknown log opt '([^']*)' for (\S+) log driver/,
      cause: (_, option, driver) => `The log driver ${driver} has no option ${option}`,
      fixes: () => [advise('Correct the log option, or remove it')],
    },
  ],
  details: [
    PLUGIN_MISSING,
    DISK_FULL,
    {
      sentence: /\blookup ([^\s:]+)(?: on |: )/,
      cause: ({ node }, host) =>
        `The log driver on ${node} can't resolve ${host}${host.includes('.') ? '' : '. It does not see the names of services'}`,
      fixes: ({ node }) => [advise(`Give the log driver an address that ${node} itself can resolve and reach`)],
    },
    {
      sentence: /dial unix \/run\/docker\/plugins\//,
      cause: ({ node }) => `The log plugin on ${node} does not answer`,
      fixes: ({ node }) => [advise(`On ${node}, disable the plugin and enable it again`), readEngineLog(node)],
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
      fixes: ({ node }) => [advise(`Start it on ${node}, or choose another log driver`)],
    },
    {
      sentence: /The specified log group does not exist/,
      cause: () => 'The log group does not exist in CloudWatch',
      fixes: () => [advise('Create the group, or add the log option awslogs-create-group=true')],
    },
    {
      sentence: /: ([\w-]+) is (?:expected|a required parameter)$/,
      cause: (_, option) => `The log driver needs the option ${option}`,
      fixes: () => [advise('Add the log option')],
    },
    {
      sentence: /invalid size: '([^']*)'/,
      cause: (_, size) => `A log option needs a size, and has '${size}'`,
      fixes: () => [advise('Give the option a size such as 10m')],
    },
  ],
}

/** No command: `docker service update --log-opt` replaces all log options, and they can contain a token. */
function reachCollector({ service }: Failure): readonly Fix[] {
  const isFluentd = service?.settings.logDriver?.name === 'fluentd'
  return [
    advise('Start the collector, or correct its address in the log options'),
    ...(isFluentd ? [advise('Or add the log option fluentd-async=true: tasks then start without the collector')] : []),
  ]
}
