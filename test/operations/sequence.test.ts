import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  createSequence,
  formatSequence,
  formatSequenceStop,
  type SequenceStop,
  type SequenceTitle,
} from '../../source/operations/sequence.ts'
import { onNode } from '../helpers/builders/operation.ts'

describe('the title of a sequence', () => {
  const cases: readonly (readonly [text: string, title: SequenceTitle])[] = [
    ['drain w1 and w2', createSequence([onNode('drain', 'w1'), onNode('drain', 'w2')]).title],
    ['remove services api and web', { action: 'remove-service', names: ['api', 'web'], isUndo: false }],
    ['remove service api', { action: 'remove-service', names: ['api'], isUndo: false }],
    ['drain w1 gracefully', { action: 'drain-gracefully', names: ['w1'], isUndo: false }],
    ['undo drain w1 gracefully', { action: 'drain-gracefully', names: ['w1'], isUndo: true }],
    ['rebalance api, web', { action: 'rebalance', names: ['api', 'web'], isUndo: false }],
    ['a title from an older recording', { action: 'text', names: ['a title from an older recording'], isUndo: false }],
  ]
  for (const [text, title] of cases) test(text, () => assert.equal(formatSequence(title), text))
})

describe('the reason why a sequence stopped', () => {
  const cases: readonly (readonly [text: string, stop: SequenceStop])[] = [
    ['api: why', { kind: 'failed', name: 'api', detail: { kind: 'refused', text: 'why' } }],
    ['api is no longer tracked', { kind: 'untracked', name: 'api' }],
    ['on request', { kind: 'requested' }],
    ['w1 is already drained', { kind: 'impossible', operation: onNode('drain', 'w1'), text: 'w1 is already drained' }],
  ]
  for (const [text, stop] of cases) test(text, () => assert.equal(formatSequenceStop(stop), text))
})
