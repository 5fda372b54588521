import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatDockerCommand } from '../../../source/operations/operation.ts'
import { apiNode } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { onNode } from '../../helpers/builders/operation.ts'

describe('a node is written as its hostname if the docker CLI finds it by that, otherwise as its ID', () => {
  const cases: readonly (readonly [name: string, hostname: string, word: string])[] = [
    ['a plain hostname', 'w1.example.net', 'w1.example.net'],
    ['the name for the node that the CLI asks', 'self', 'id1'],
    ['spaces are quoted', 'my node', `'my node'`],
    ['shell syntax is quoted', 'w1;$(reboot)', `'w1;$(reboot)'`],
    ['a quote is escaped', `o'neill`, `'o'\\''neill'`],
    ['an option', '--force', 'id1'],
    ['control characters', 'w1\u001b[2J', 'id1'],
    ['a line break', 'w1\nreboot', 'id1'],
    ['no hostname yet', '', 'id1'],
    ['the hostname of another node', 'twin', 'id1'],
    ['the ID of another node', 'id2', 'id1'],
  ]
  for (const [name, hostname, word] of cases) {
    test(name, () => {
      const cluster = clusterOf({
        nodes: [apiNode({ name: hostname, id: 'id1' }), apiNode({ name: 'twin', id: 'id2' })],
      })
      assert.equal(
        formatDockerCommand({ ...onNode('promote', hostname), nodeId: 'id1' }, cluster),
        `docker node promote ${word}`,
      )
    })
  }

  test('a removed node', () => {
    assert.equal(
      formatDockerCommand({ ...onNode('drain', 'w1'), nodeId: 'gone' }, clusterOf()),
      'docker node update --availability drain gone',
    )
  })
})
