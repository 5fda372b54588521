import type { EventData } from 'node:test'
import { inspect } from 'node:util'
import { quoteForShell } from '../../source/basics/shell-command.ts'

/** A failed test or suite, as data that can be sent to another process. */
export type FailedTest = {
  readonly name: string
  readonly testId: number | undefined
  readonly parentId: number | undefined
  readonly isSuite: boolean
  /** Node's word, such as `subtestsFailed`. */
  readonly failureType: string | undefined
  readonly reason: string
}

/** `command` runs the failed test alone. */
export type Failure = { readonly title: string; readonly reason: string; readonly command: string }

export function toFailedTest({ name, testId, parentId, details: { type, error } }: EventData.TestFail): FailedTest {
  const { failureType } = error as { readonly failureType?: string }
  return { name, testId, parentId, isSuite: type === 'suite', failureType, reason: formatReason(error) }
}

/**
 * The failures of one file. `failed` has the file itself too, as the suite around its tests. Suites and tests that failed
 * because of a test inside them are left out, and so are tests that were cancelled by another failure.
 */
export function listFailures(file: string, failed: readonly FailedTest[]): readonly Failure[] {
  const origins = failed.filter(({ failureType }) => failureType !== 'subtestsFailed')
  const causes = origins.filter(({ failureType }) => failureType !== 'cancelledByParent')
  const listed = [causes, origins].find(tests => tests.length > 0) ?? failed
  return listed.map(test => toFailure(file, test, ancestorsOf(test, failed)))
}

export const formatFailure = ({ title, reason, command }: Failure): string =>
  `✖ ${title}\n${indent(reason.trimEnd())}\n  Repeat it: ${command}\n\n`

/** These variables choose the cases of the property tests. */
export const PROPERTY_VARIABLES = ['SEED', 'RUNS'] as const

export function formatCommand(words: readonly string[], env = process.env): string {
  const variables = PROPERTY_VARIABLES.flatMap(name => (env[name] ? [`${name}=${env[name]}`] : []))
  return [...variables, 'npm test --', ...words.map(quoteForShell)].join(' ')
}

/** `ancestors`: the outermost first. */
function toFailure(file: string, test: FailedTest, ancestors: readonly FailedTest[]): Failure {
  const path = [...ancestors, test].filter(({ name }) => name !== file)
  const names = path.map(({ name }) => name)
  // A suite can be run in part, a test only as a whole.
  const firstTest = path.findIndex(({ isSuite }) => !isSuite)
  const selected = firstTest < 0 ? names : names.slice(0, firstTest + 1)
  // With `=`, the name can begin with a dash.
  const only = selected.length === 0 ? '' : ` --name=${quoteForShell(selected.join(' '))}`
  return { title: [file, ...names].join(' › '), reason: test.reason, command: formatCommand([file]) + only }
}

/** Node wraps what a test has thrown, and reports a failure of its own, as a test that took too long, as a text. */
function formatReason({ cause, message }: Error): string {
  return cause instanceof Error ? formatError(cause) : message
}

/** Without the lines of Node itself, and without the properties of an assertion: its message has their values. */
function formatError(error: Error): string {
  const text = (error.stack ?? String(error)).replace(/\n +at .*(\bnode:.*|<anonymous>\))$/gm, '')
  const others = [error.cause, ...(error instanceof AggregateError ? error.errors : [])]
  const causes = others.filter(other => other !== undefined)
  return [
    text,
    ...causes.map(other => `caused by ${other instanceof Error ? formatError(other) : inspect(other)}`),
  ].join('\n')
}

function ancestorsOf(test: FailedTest, failed: readonly FailedTest[]): readonly FailedTest[] {
  const parent = failed.find(({ testId }) => testId !== undefined && testId === test.parentId)
  return parent === undefined ? [] : [...ancestorsOf(parent, failed), parent]
}

const indent = (text: string): string => text.replace(/^(?=.)/gm, '  ')
