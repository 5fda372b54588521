import { SECOND_MS } from '../../basics/time-units.ts'
import { formatJsonOutput } from '../../basics/visible-text.ts'
import type { Source, SourceOptions } from '../../connections/find-source.ts'
import type { Options } from '../../dashboard/options.ts'
import { maskWorkCommand, type WorkSettings } from '../../operations/maintenance/node-work.ts'
import { DASHBOARD_NAMES } from './dashboard-names.ts'

/**
 * The settings in use, as JSON, with the names of the configuration file. Of TLS certificates and keys, only their use
 * is shown.
 */
export function formatConfig(options: Options, source: Source): string {
  const { theme, timeZone, zoneLabel, sharedPaths = [], hasBell, hasMouse, isMeasuring, columns } = options.preferences
  const config = {
    file: options.configurationFile,
    source: { kind: source.kind, name: source.name, ...formatSimulation(options.source) },
    hosts: source.endpoints.map(endpoint => ({
      host: endpoint.name,
      context: endpoint.context === '' ? null : endpoint.context,
      tls: endpoint.kind === 'tcp' && endpoint.tls !== null,
    })),
    interval: options.intervalMs / SECOND_MS,
    readOnly: options.isReadOnly,
    ascii: options.isAscii,
    color: options.hasColour,
    theme,
    screen: options.screen,
    time: timeZone,
    zoneLabel: zoneLabel === '' ? null : zoneLabel,
    sharedPaths,
    bell: hasBell,
    mouse: hasMouse,
    measure: isMeasuring,
    columns,
    keys: listChangedKeys(options),
    nodes: Object.fromEntries(options.nodeRules.map(({ pattern, url }) => [pattern, url])),
    maintenance: options.work && formatWorkSettings(options.work),
    record:
      options.record === null ? null : { file: options.record.file, mebibytes: options.record.sizeBytes / 2 ** 20 },
  }
  return formatJsonOutput(config)
}

function formatWorkSettings({ commands, limitMs, reboot }: WorkSettings): object {
  return {
    commands: Object.fromEntries(Object.entries(commands).map(([name, text]) => [name, maskWorkCommand(text)])),
    timeout: limitMs / SECOND_MS,
    reboot: reboot.command === '' ? null : maskWorkCommand(reboot.command),
    bootId: maskWorkCommand(reboot.bootIdCommand),
    rebootTimeout: reboot.limitMs / SECOND_MS,
  }
}

function formatSimulation(source: SourceOptions) {
  if (source.kind !== 'simulator') return {}
  const { scenario, seed, speed } = source
  return { scenario, seed, speed }
}

/** By name of the binding. */
function listChangedKeys({ bindings }: Options): Readonly<Record<string, readonly string[]>> {
  const defaultKeys = new Map(DASHBOARD_NAMES.bindings.map(({ name, keys }) => [name, keys.join(' ')]))
  const changed = (bindings ?? []).filter(({ name, keys }) => defaultKeys.get(name) !== keys.join(' '))
  return Object.fromEntries(changed.map(({ name, keys }) => [name, keys]))
}
