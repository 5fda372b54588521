import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS } from '../../../source/basics/time-units.ts'
import { guardRemedies, harmsService } from '../../../source/operations/remedies/guard-remedies.ts'
import {
  describeUpdateOf,
  manualRemedy,
  operationRemedy,
  optional,
  restartRemedy,
  viewRemedy,
} from '../../../source/operations/remedies/remedy.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { apiManager } from '../../helpers/builders/api.ts'
import { serviceNamed } from '../../helpers/builders/cluster.ts'
import { forceUpdate, nodeRef, onNode, serviceRef } from '../../helpers/builders/operation.ts'
import { withTemplate } from '../../helpers/builders/placement.ts'
import { DOWN, IN_MAINTENANCE, OLD, running, service, summarise, swarmOf, withData, worker } from './small-swarm.ts'

const guard = (cluster, proposals, context) => guardRemedies(proposals, cluster, context).map(summarise)
const propose = (cluster, operation, effect = 'other') => operationRemedy(effect, 'Do it', operation, cluster)
const proposeUpdate = (cluster, name, tasks) =>
  manualRemedy('other', 'Update it', '', describeUpdateOf(serviceNamed(cluster, name).service, tasks))
const removeNode = name => ({ kind: 'remove-node', ...nodeRef(name), isForced: false })
const LOST = { ...DOWN, reachability: 'unreachable' }

describe('a remedy that the swarm would refuse', () => {
  const cluster = swarmOf([worker('w1')])
  const [refused, alsoRefused] = ['w8', 'w9'].map(name => propose(cluster, onNode('drain', name)))

  test('is replaced by the reason, once, if no other remedy changes anything', () => {
    assert.deepEqual(guard(cluster, [refused, manualRemedy('look', 'Look'), alsoRefused]), [
      'Node w8 is no longer in the swarm',
      'Look',
    ])
  })

  test('is left out beside another change', () => {
    assert.deepEqual(guard(cluster, [refused, propose(cluster, onNode('pause', 'w1'))]), ['Do it'])
  })
})

describe('without a quorum', () => {
  const cluster = swarmOf([apiManager('m2', { ...OLD, ...LOST })], [service('web')], [running('web', 'm1')])

  test('an update is refused', () => {
    assert.match(
      guard(cluster, [proposeUpdate(cluster, 'web', 'kept')]).join(),
      /^Nothing can be changed without a quorum/,
    )
  })

  test('an engine can be restarted', () => {
    assert.match(guard(cluster, [restartRemedy('Restart it', nodeRef('m2'), cluster)]).join(), /^Restart it/)
  })
})

describe('a node in maintenance', () => {
  const away = { ...DOWN, ...IN_MAINTENANCE }
  const managers = fields => [apiManager('m2', { ...OLD, ...fields }), apiManager('m3', OLD)]
  for (const [rule, isRefused, nodes, operation] of [
    ['is not removed while it is down', true, [worker('w1', away)], removeNode('w1')],
    ['is not demoted while it is down', true, managers({ ...away, ...LOST }), onNode('demote', 'm2')],
    ['may be demoted while it is up', false, managers(IN_MAINTENANCE), onNode('demote', 'm2')],
    ['may be drained while it is down', false, [worker('w1', away)], onNode('drain', 'w1')],
    [
      'may be removed if its machine has joined again',
      false,
      [worker('w1', away), worker('w1', { id: 'new', createdAgoMs: HOUR_MS })],
      removeNode('w1'),
    ],
  ]) {
    test(rule, () => {
      const cluster = swarmOf(nodes)
      assert.match(
        guard(cluster, [propose(cluster, operation)]).join(),
        isRefused ? /^\w+ is in maintenance/ : /^Do it/,
      )
    })
  }
})

describe('a service that a rollback has left with a removed secret', () => {
  const ContainerSpec = { Image: 'web:1', Secrets: [{ SecretID: 'abc', SecretName: 'key' }] }
  const web = withTemplate(service('web', { update: { State: 'rollback_completed' } }), { ContainerSpec })
  const error = 'unable to get secret from secret store: secret abc not found'
  const cluster = swarmOf([], [web], [running('web', 'm1', { state: 'failed', error })])
  const update = proposeUpdate(cluster, 'web', 'kept')

  for (const [rule, proposal, expected] of [
    ['cannot be updated', update, /^First replace the secret key in web: it was removed$/],
    ['can get a new secret', { ...update, replacesReference: true }, /^Update it/],
    ['can be removed', propose(cluster, { kind: 'remove-service', ...serviceRef('web') }), /^Do it/],
  ]) {
    test(rule, () => assert.match(guard(cluster, [proposal]).join(), expected))
  }
})

describe('the risks of a change', () => {
  const nodes = [worker('w1'), worker('w2')]
  const withOne = one => swarmOf(nodes, [one], [running(one.Spec.Name, 'w1')])
  const drain = cluster => propose(cluster, onNode('drain', 'w1'))
  const tied = withOne(service('web', { constraints: ['node.hostname==w1'] }))
  const [web, db] = [withOne(service('web')), withOne(withData('db'))]
  const noVolume = withOne(service('db', { image: 'postgres:17' }))
  const pause = propose(web, onNode('pause', 'w1'))

  for (const [rule, expected, cluster, proposal, context] of [
    ['are shown for a problem', ['Do it (stays-down web)'], tied, drain(tied)],
    ['rule out a tip if a service stays down', [], tied, drain(tied), { isTip: true }],
    ['do not rule out a tip with a short outage', ['Do it (outage web)'], web, drain(web), { isTip: true }],
    ['rule out an optional remedy with a danger', [], db, optional(drain(db))],
    ['rule out an optional remedy with a warning of a lasting harm', [], noVolume, optional(drain(noVolume))],
    ['do not rule out an optional remedy with a short outage', ['Do it (outage web)'], web, optional(drain(web))],
  ]) {
    test(rule, () => assert.deepEqual(guard(cluster, [proposal], context), expected))
  }

  test('do not rule out an optional remedy with a warning that passes', () => {
    const cluster = swarmOf(['m2', 'm3', 'm4'].map(name => apiManager(name, OLD)))
    assert.match(guard(cluster, [optional(propose(cluster, onNode('demote', 'm1')))]).join(), /\(leader-change/)
  })

  test('are not looked for in an optional remedy without a change, which keeps the risks of its effect', () => {
    const move = optional(manualRemedy('run-elsewhere', 'Move it'))
    assert.deepEqual(guard(db, [move], { service: serviceNamed(db, 'db') }), ['Move it (data-left db)'])
  })

  const paused = withOne(service('web', { previous: { image: 'web:0' }, update: { State: 'paused' } }))
  for (const [kind, reason, cluster, operation] of [
    ['quorum-if-off', 'needs a shutdown too', swarmOf([apiManager('m2', OLD)]), onNode('drain', 'm2')],
    ['manager-count', 'the finding says', swarmOf([worker('w1')]), onNode('promote', 'w1')],
    ['paused-update', 'has begun already', paused, { kind: 'resume-update', ...serviceRef('web') }],
  ]) {
    test(`leave out what ${reason}`, () => {
      const hasKind = risks => risks.some(risk => risk.kind === kind)
      const [remedy] = guardRemedies([propose(cluster, operation)], cluster)
      assert.deepEqual([findRisks([operation], cluster), remedy.risks].map(hasKind), [true, false])
    })
  }

  test('include the volume of the image if the tasks are replaced or moved', () => {
    const losesData = proposal => guard(noVolume, [proposal]).join().includes('data-deleted db')
    const [kept, replaced] = ['kept', 'replaced'].map(tasks => proposeUpdate(noVolume, 'db', tasks))
    assert.deepEqual([kept, replaced, drain(noVolume), pause].map(losesData), [false, true, true, false])
  })

  test('do not repeat a risk of the effect, but add those of other kinds and services', () => {
    const cluster = swarmOf(nodes, [withData('db'), withData('wiki')], [running('db', 'w1'), running('wiki', 'w1')])
    const listRisks = operation =>
      guard(cluster, [propose(cluster, operation, 'run-elsewhere')], { service: serviceNamed(cluster, 'db') })
    assert.deepEqual(listRisks(forceUpdate('db')), ['Do it (data-left db) (outage db)'])
    assert.match(listRisks(forceUpdate('wiki')).join(), /\(data-left db\).*\(data-left wiki\)/)
  })

  test('harm a service if it stays down or loses its data', () => {
    assert.deepEqual(
      [tied, db, web].map(cluster => harmsService(drain(cluster), cluster)),
      [true, true, false],
    )
  })
})

test('a service is first tied to its node if the remedy would allow it another one', () => {
  const cluster = swarmOf(
    [worker('w1')],
    [withData('db', { constraints: ['node.role==manager'] })],
    [running('db', 'm1')],
  )
  const [tie, promotion, ...others] = guardRemedies([propose(cluster, onNode('promote', 'w1'))], cluster)
  assert.equal(tie.command, 'docker service update --constraint-add node.hostname==m1 db')
  assert.deepEqual([promotion.instruction, others], ['Do it', []])
})

test('the first remedy that does more than look is no alternative, and none is listed twice', () => {
  const [look, one, other] = [
    viewRemedy('look', 'logs', 'Or read the log'),
    ...['Or wait', 'Or go'].map(text => manualRemedy('other', text)),
  ]
  assert.deepEqual(guard(swarmOf([]), [look, one, other, other]), ['Or read the log', 'Wait', 'Or go'])
})
