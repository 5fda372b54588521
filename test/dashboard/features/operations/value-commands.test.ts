import assert from 'node:assert/strict'
import { test } from 'node:test'
import { valueCommand } from '../../../../source/dashboard/features/operations/value-commands.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'

test('the command for a setting of the swarm takes the value without a name', () => {
  const { runWith } = valueCommand('set-history-limit', { name: 'limit', description: '' })
  const run = (argument: string) => runWith?.(appWith(wellReading).state, argument).state
  assert.equal(run('9')?.swarm.operations.question?.question.title, 'Keep 9 tasks per slot?')
  assert.match(run('api 9')?.ui.navigation.prompt?.error ?? '', /^"api 9" is not a number of tasks/)
})
