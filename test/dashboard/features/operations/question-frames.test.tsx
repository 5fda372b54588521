import { test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import type { OpenQuestion } from '../../../../source/dashboard/state/operations.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { toleranceOf } from '../../../../source/operations/consequences/tolerance.ts'
import type { Operation } from '../../../../source/operations/operation.ts'
import { addPlanToQuestion } from '../../../../source/operations/plan/explain-plan.ts'
import type { Plan } from '../../../../source/operations/plan/plan.ts'
import { createQuestion } from '../../../../source/operations/questions/create-question.ts'
import type { Question } from '../../../../source/operations/questions/question.ts'
import { createSequence, type Sequence } from '../../../../source/operations/sequence.ts'
import { apiManager, apiNode, apiService, apiTasks, NOW, serviceIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../../helpers/builders/cluster.ts'
import { onNode } from '../../../helpers/builders/operation.ts'
import { gap, move, planOf, stop, update, wait } from '../../../helpers/builders/plan.ts'
import { askedOf } from '../../../helpers/builders/question.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const questionAbout = (action: Operation | Sequence, plan?: Plan, reading = wellReading): Question => {
  const question = createQuestion(action, clusterOf(reading))
  return plan === undefined ? question : addPlanToQuestion(question, plan, clusterOf(reading))
}

function withQuestion(state: State, question: Question, change: Partial<OpenQuestion>): State {
  return withSwarm(state, {
    operations: { ...state.swarm.operations, question: askedOf(question, NOW - 1000, change) },
  })
}

const expectAtSize = createFrameCheck({ both: ['question-good'], none: ['question-strange-names-ascii'] })

function testFrame(
  name: string,
  question: Question,
  change: Partial<OpenQuestion> = {},
  { reading = wellReading, isAscii = false } = {},
): void {
  for (const [columns, rows] of SIZES) {
    test(`question-${name} at ${columns}x${rows}`, () => {
      const state = stateOf({ columns, rows, reading, view: { screen: { kind: 'nodes' }, focus: 'nodes' } })
      expectAtSize(`question-${name}`, withQuestion(state, question, change), { isAscii })
    })
  }
}

const drain = onNode('drain', 'w1')
const schedulingError =
  'no suitable node (insufficient resources on 2 nodes; max replicas per node limit exceed on 1 node)'

testFrame(
  'good',
  questionAbout(
    drain,
    planOf({
      moves: [move('api.2', 'w1', 'w2', 'm1'), move('web.1', 'w1', 'm2'), stop('ends', 'agent.w1', 'w1')],
      shortages: [gap('api', 2, 3, 6_000), gap('web', 3, 4, 9_000)],
    }),
  ),
)

const dangerous = questionAbout(
  drain,
  planOf({
    moves: [
      move('api.2', 'w1', 'w2'),
      move('db.1', 'w1', 'm1'),
      stop('lost', 'web.1', 'w1'),
      stop('lost', 'web.4', 'w1'),
    ],
    pendingTasks: [wait('web.1', schedulingError), wait('web.4', schedulingError)],
    shortages: [gap('web', 2, 4, null), gap('db', 0, 1, 14_000), gap('api', 2, 3, 6_000)],
    updates: [update('api', 'paused', 'update paused due to failure or early termination of task api.2')],
    end: { kind: 'limit', afterMs: 1_800_000 },
  }),
)
testFrame('danger', dangerous)
testFrame('danger-ascii', dangerous, {}, { isAscii: true })

const remove: Operation = { kind: 'remove-service', serviceId: serviceIdOf('api'), name: 'api' }
const ends = planOf({ moves: ['m1', 'w1', 'w2'].map((node, index) => stop('ends', `api.${index + 1}`, node)) })
testFrame('typed', questionAbout(remove, ends), { typedName: 'ap' })

const largeSwarm = {
  ...wellReading,
  nodes: [
    ...['m1', 'm2', 'm3'].map(name => apiManager(name, { isLeader: name === 'm1' })),
    ...Array.from({ length: 9 }, (_, index) => apiNode({ name: `w${index + 1}` })),
  ],
}
const marked = ['m2', 'm3', 'w1', 'w2', 'w3', 'w4', 'w5', 'w6'].map(name => onNode('drain', name))
const many = createSequence([onNode('drain', 'm1'), ...marked])
testFrame(
  'marks',
  questionAbout(
    many,
    planOf({
      operations: many.operations,
      moves: Array.from({ length: 12 }, (_, index) => move(`api.${index}`, `w${(index % 6) + 1}`, 'w7', 'w8', 'w9')),
      shortages: [gap('api', 9, 12, 48_000)],
      quorum: { before: toleranceOf(3, 3), during: toleranceOf(3, 2), after: toleranceOf(3, 3) },
    }),
    largeSwarm,
  ),
  {},
  { reading: largeSwarm },
)

const long = questionAbout(
  drain,
  planOf({
    moves: Array.from({ length: 60 }, (_, index) => move(`service-${index}.${index % 7}`, 'w1', `node-${index}`)),
    shortages: Array.from({ length: 40 }, (_, index) => gap(`service-${index}`, index % 3, 3, 1000 * index)),
  }),
)
testFrame('long', long)
testFrame('long-scrolled', long, { hasDetails: true, scrollOffset: 20 })

const unusualNames = ['データベース', 'w\u001b[31m-red', `n${'o'.repeat(200)}`, 'x\u202egpj'] as const
const unusualReading = {
  nodes: [
    apiManager('m1', { isLeader: true }),
    ...unusualNames.map(name =>
      name === unusualNames[0] ? { ...apiNode({ name }), ID: 'q53rbx8h2k' } : apiNode({ name }),
    ),
  ],
  services: [apiService({ name: 'api', replicas: 4 })],
  tasks: apiTasks('api', unusualNames),
}
const longName = `service-${'name-'.repeat(10)}`
const removeLong: Operation = { kind: 'remove-service', serviceId: serviceIdOf(longName), name: longName }
const longReading = { ...wellReading, services: [apiService({ name: longName })], tasks: apiTasks(longName, ['w1']) }
testFrame(
  'typed-long',
  questionAbout(removeLong, planOf(), longReading),
  { typedName: longName.slice(0, 50) },
  { reading: longReading },
)

const removeByForce: Operation = { kind: 'remove-node', nodeId: 'q53rbx8h2k', name: unusualNames[0], isForced: true }
const unusualPlan = planOf({
  moves: [
    move('api.1', unusualNames[0], unusualNames[1], unusualNames[2]),
    move('サービス.1', unusualNames[1], unusualNames[3]),
    stop('ends', `${'s'.repeat(200)}.1`, unusualNames[0]),
  ],
  pendingTasks: [wait('api.9', 'no suitable node (\u001b[2Jcleared\u0007)')],
})
testFrame(
  'strange-names',
  questionAbout(removeByForce, unusualPlan, unusualReading),
  { typedName: 'データ' },
  { reading: unusualReading },
)
testFrame(
  'strange-names-ascii',
  questionAbout(removeByForce, unusualPlan, unusualReading),
  { typedName: 'データ' },
  { reading: unusualReading, isAscii: true },
)

const planRequest = {
  requestId: 7,
  firstRequestedAt: NOW - 1000,
  requestedAt: NOW - 1000,
  swarmFingerprint: '',
  result: null,
}
testFrame('planning', questionAbout(drain), { planRequest })
testFrame('yes-as-soon-as-planned', questionAbout(drain), { planRequest, isConfirmed: true })
testFrame('typed-into', questionAbout(drain), { rejectedKey: { kind: 'typed', key: 's' } })
testFrame('worse', dangerous, {
  rejectedKey: { kind: 'overtaken', key: 'y' },
  newRisks: {
    at: NOW - 500,
    risks: dangerous.risks.filter(({ kind }) => kind === 'outage'),
    texts: [],
    isHighlighted: true,
  },
})
testFrame('planning-takes-long', questionAbout(drain), {
  planRequest: { ...planRequest, firstRequestedAt: NOW - 5000 },
})
testFrame('no-plan', questionAbout(drain), {
  planRequest: {
    ...planRequest,
    requestId: null,
    result: { kind: 'failed', text: 'the copy of the swarm could not be made' },
  },
})
