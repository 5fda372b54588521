import { parseYaml, type YamlProblem } from '../../files/yaml.ts'
import { explainSchemaIssue, formatProblems, type ProblemAtPath } from '../../files/yaml-problems.ts'
import {
  DEFAULT_WORK_SETTINGS,
  formatUnitlessLimit,
  type WorkSettings,
} from '../../operations/maintenance/node-work.ts'
import { checkConfiguration, findDoubtfulPaths } from './check-configuration.ts'
import type { Configuration } from './configuration.ts'
import { type ConfigurationText, configurationSchema } from './configuration-schema.ts'
import { DASHBOARD_NAMES } from './dashboard-names.ts'
import { rebindKeys } from './rebind-keys.ts'

export type ParsedConfiguration =
  | { readonly ok: true; readonly configuration: Configuration; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly text: string }

/** `file`: the path for error messages, as in `file:line:column: one sentence`. A file with only comments is valid. */
export function parseConfiguration(text: string, file: string): ParsedConfiguration {
  const yaml = parseYaml(text)
  if ('problems' in yaml) return fail(yaml.problems, file)
  const addPlace = ({ path, text }: ProblemAtPath): YamlProblem => ({ ...yaml.locate(path), text })

  const parsed = configurationSchema.safeParse(yaml.value === '' ? {} : yaml.value, { reportInput: true })
  if (!parsed.success) return fail(parsed.error.issues.flatMap(explainSchemaIssue).map(addPlace), file)
  const problems = checkConfiguration(parsed.data)
  if (problems.length > 0) return fail(problems.map(addPlace), file)
  const warnings = findDoubtfulPaths(parsed.data).map(problem => formatProblems([addPlace(problem)], file))
  return { ok: true, configuration: toConfiguration(parsed.data), warnings }
}

function fail(problems: readonly YamlProblem[], file: string): ParsedConfiguration {
  return { ok: false, text: formatProblems(problems, file) }
}

function toConfiguration({ keys, columns, nodes, ...text }: ConfigurationText): Configuration {
  const nodeRules = Object.entries(nodes).map(([pattern, url]) => ({ pattern, url }))
  return withoutMissing({
    intervalMs: text.interval,
    theme: text.theme,
    screen: text.screen,
    timeZone: text.time,
    zoneLabel: text['zone-label'],
    sharedPaths: text['shared-paths'],
    hasBell: text.bell,
    hasMouse: text.mouse,
    isMeasuring: text.measure,
    columns: Object.keys(columns).length === 0 ? undefined : columns,
    bindings: Object.keys(keys).length === 0 ? undefined : rebindKeys(DASHBOARD_NAMES.bindings, keys),
    nodeRules: nodeRules.length === 0 ? undefined : nodeRules,
    work: text.maintenance && toWorkSettings(text.maintenance),
    isReadOnly: text['read-only'],
    isAscii: text.ascii,
    hasColour: text.color,
  })
}

function toWorkSettings(text: NonNullable<ConfigurationText['maintenance']>): WorkSettings {
  const { limitMs, reboot } = DEFAULT_WORK_SETTINGS
  return {
    commands: text.commands,
    limitMs: text.timeout?.ms ?? limitMs,
    reboot: {
      command: text.reboot ?? reboot.command,
      bootIdCommand: text['boot-id'] ?? reboot.bootIdCommand,
      limitMs: text['reboot-timeout']?.ms ?? reboot.limitMs,
    },
    unitless: {
      limit: formatUnitlessLimit('timeout:', text.timeout?.text),
      rebootLimit: formatUnitlessLimit('reboot-timeout:', text['reboot-timeout']?.text),
    },
  }
}

type WithMissing<T> = { readonly [K in keyof T]-?: T[K] | undefined }

/** An `undefined` value would replace a default when both objects are merged. */
function withoutMissing(settings: WithMissing<Configuration>): Configuration {
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined)) as Configuration
}
