import { basename } from 'node:path'
import { parseYaml, type YamlProblem } from '../../files/yaml.ts'
import { explainSchemaIssue, formatProblems, type ProblemAtPath } from '../../files/yaml-problems.ts'
import type { Scenario } from '../state/scenario.ts'
import { readScenarioText } from './built-in/read-text.ts'
import { checkScenario } from './check.ts'
import { toScenario } from './convert.ts'
import { SCENARIO_NAMES } from './names.ts'
import { scenarioSchema } from './schema.ts'

type ParsedScenario =
  { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly error: string }

/**
 * Reads a scenario in the format of `schema.ts`. `file`: the path of the YAML file, for error messages and for a
 * scenario without a `name`. Each problem is one line, `file:line:column: sentence`. At most ten problems are listed.
 */
export function parseScenario(text: string, file: string): ParsedScenario {
  const yaml = parseYaml(text)
  if ('problems' in yaml) return toFailure(yaml.problems, file)
  const toProblem = ({ path, text }: ProblemAtPath): YamlProblem => ({ ...yaml.locate(path), text })

  const parsed = scenarioSchema.safeParse(yaml.value, { reportInput: true })
  if (!parsed.success) return toFailure(parsed.error.issues.flatMap(explainSchemaIssue).map(toProblem), file)
  const complaints = checkScenario(parsed.data)
  if (complaints.length > 0) return toFailure(complaints.map(toProblem), file)
  return { ok: true, scenario: toScenario(parsed.data, basename(file).replace(/\.ya?ml$/, '')) }
}

/** Returns the built-in scenario with this name in any letter case, or `null`. */
export function findBuiltInScenario(name: string): Scenario | null {
  const builtIn = SCENARIO_NAMES.find(builtIn => builtIn === name.toLowerCase())
  if (builtIn === undefined) return null
  const parsed = parseScenario(readScenarioText(builtIn), builtIn)
  if (!parsed.ok) throw new Error(`The built-in scenario ${builtIn} is invalid: ${parsed.error}`)
  return parsed.scenario
}

function toFailure(problems: readonly YamlProblem[], file: string): ParsedScenario {
  return { ok: false, error: formatProblems(problems, file) }
}
