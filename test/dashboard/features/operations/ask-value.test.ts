import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { UNRESOLVED } from '../../../../source/operations/changes/image-resolution.ts'
import type { Operation } from '../../../../source/operations/operation.ts'
import { apiManager, apiNode, apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const STACK = 'com.docker.stack.namespace'

const reading = {
  ...wellReading,
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiManager('m2'),
    apiManager('m3'),
    apiNode({ name: 'w1', labels: { zone: 'a', disk: 'ssd' } }),
    apiNode({ name: 'w2', labels: { zone: 'b', 'api-token': 'hunter2' } }),
    apiNode({ name: 'old box', state: 'down' }),
  ],
  services: [
    apiService({ name: 'agent', mode: { Global: {} } }),
    apiService({
      name: 'api',
      replicas: 3,
      image: 'registry:5000/team/api:1.8@sha256:0123456789abcdef0123456789abcdef',
      labels: { tier: 'web' },
      previous: { replicas: 2 },
    }),
    apiService({ name: 'shop_web', labels: { [STACK]: 'shop' }, update: { State: 'paused', Message: 'why' } }),
  ],
  tasks: apiTasks('api', ['m1', 'w1', 'w2']),
}

const onService = (name: string): App => {
  const down = ['agent', 'api', 'shop_web'].indexOf(name)
  return appWith(reading).press('3', ...Array.from({ length: down }, () => 'down'))
}
const onNode = (name: string): App => {
  const down = ['m1', 'm2', 'm3', 'old box', 'w1', 'w2'].indexOf(name)
  return appWith(reading).press('2', ...Array.from({ length: down }, () => 'down'))
}
const promptOf = (app: App) => app.state.ui.navigation.prompt
const errorOf = (app: App) => promptOf(app)?.error ?? ''
const api = { serviceId: serviceIdOf('api'), name: 'api' }
const node = (name: string) => ({ nodeId: nodeIdOf(name), name })

/** The action of the open question. Without a question: the notice. */
function actionOf(app: App): unknown {
  return app.state.swarm.operations.question?.question.action ?? app.notice
}

describe('the prompt for a value', () => {
  const replaced = { image: 'registry:5000/team/api:1.8@sha256:0123456789abcdef0123456789abcdef' }
  const CASES: readonly (readonly [title: string, app: () => App, keys: readonly string[], operation: Operation])[] = [
    ['scales a service', () => onService('api'), ['s', '5'], { kind: 'scale', ...api, replicas: 5 }],
    ['scales a service to 0', () => onService('api'), ['s', '0'], { kind: 'scale', ...api, replicas: 0 }],
    [
      'replaces the tag of an image and keeps the rest',
      () => onService('api'),
      ['e', '1', '.', '9'],
      { kind: 'change-image', ...api, replaced, resolution: UNRESOLVED, image: 'registry:5000/team/api:1.9' },
    ],
    [
      'edits the end of a tag',
      () => onService('api'),
      ['e', 'end', 'backspace', '9'],
      { kind: 'change-image', ...api, replaced, resolution: UNRESOLVED, image: 'registry:5000/team/api:1.9' },
    ],
    [
      'replaces the whole image',
      () => onService('api'),
      ['e', 'ctrl+u', ...'redis'],
      { kind: 'change-image', ...api, replaced, resolution: UNRESOLVED, image: 'redis:latest' },
    ],
    [
      'changes the labels of a node',
      () => onNode('w1'),
      ['L', ...'zone=b', 'space', ...'disk-', 'space', ...'note="two', 'space', ...'words"'],
      { kind: 'label-node', ...node('w1'), set: { zone: 'b', note: 'two words' }, unset: ['disk'] },
    ],
    [
      'changes the labels of a service',
      () => onService('api'),
      ['L', ...'tier-'],
      { kind: 'label-service', ...api, set: {}, unset: ['tier'] },
    ],
    [
      'changes the task history limit',
      () => appWith(reading).press('6'),
      ['H', '3'],
      { kind: 'set-history-limit', limit: 3, name: 'the swarm' },
    ],
  ]
  for (const [title, app, keys, operation] of CASES) {
    test(title, () => assert.deepEqual(actionOf(app().press(...keys, 'enter')), operation))
  }

  test('applies to all marked objects', () => {
    const app = onNode('w1').press('space', 'down', 'space', 'L').type('rack=7').press('enter')
    const { question } = app.state.swarm.operations.question ?? {}
    assert.ok(question?.action.kind === 'sequence')
    assert.deepEqual(
      question.action.operations.map(({ kind, name }) => [kind, name]),
      [
        ['label-node', 'w1'],
        ['label-node', 'w2'],
      ],
    )
  })

  test('applies to the object that was selected, even if the list changes', () => {
    const app = onService('api').press('s')
    app.readNext({ ...reading, services: [...reading.services, apiService({ name: 'aaa' })] })
    assert.deepEqual(actionOf(app.press('5', 'enter')), { kind: 'scale', ...api, replicas: 5 })
  })

  test('closes with Esc and asks no question', () => {
    const app = onService('api').press('s', '5', 'esc')
    assert.equal(promptOf(app), null)
    assert.equal(app.state.swarm.operations.question, null)
  })

  test('starts with the current image', () => {
    assert.equal(promptOf(onService('api').press('e'))?.text, 'registry:5000/team/api:1.8')
  })

  test('replaces the selected tag with a pasted one', () => {
    const app = onService('api').press('e').happen({ kind: 'pasted', text: '2.0\n' }).press('enter')
    assert.deepEqual(actionOf(app), {
      kind: 'change-image',
      ...api,
      replaced,
      resolution: UNRESOLVED,
      image: 'registry:5000/team/api:2.0',
    })
  })
})

describe('an invalid value', () => {
  const INVALID_VALUES: readonly (readonly [error: string, app: () => App, keys: readonly string[]])[] = [
    ['Enter the number of replicas, 0 or more', () => onService('api'), ['s']],
    [
      '"-1" is not a number of replicas: enter a whole number from 0 to 100000',
      () => onService('api'),
      ['s', '-', '1'],
    ],
    [
      '"1.5" is not a number of replicas: enter a whole number from 0 to 100000',
      () => onService('api'),
      ['s', ...'1.5'],
    ],
    [
      '"999999" is not a number of replicas: enter a whole number from 0 to 100000',
      () => onService('api'),
      ['s', ...'999999'],
    ],
    ['Enter an image with its tag, for example nginx:1.27', () => onService('api'), ['e', 'ctrl+u']],
    [
      '"Redis:8" is not a valid image: write nginx:1.27 or registry:5000/team/api:1.9',
      () => onService('api'),
      ['e', 'ctrl+u', ...'Redis:8'],
    ],
    ['Enter labels: zone=a sets one, zone- removes it', () => onNode('w1'), ['L']],
    ['"zone" has no value: zone=VALUE sets the label, zone- removes it', () => onNode('w1'), ['L', ...'zone']],
    ['"=a" has no name before =', () => onNode('w1'), ['L', ...'=a']],
    ['"-" has no name before -', () => onNode('w1'), ['L', '-']],
    ['"zone" is set twice', () => onNode('w1'), ['L', ...'zone=b', 'space', ...'zone=c']],
    ['Missing closing quote: note="two words', () => onNode('w1'), ['L', ...'note="two', 'space', ...'words']],
    ['"zone" is both set and removed', () => onNode('w1'), ['L', ...'zone=b', 'space', ...'zone-']],
  ]
  for (const [error, openApp, keys] of INVALID_VALUES) {
    test(`stays in the prompt with the error: ${error}`, () => {
      const app = openApp().press(...keys)
      const text = promptOf(app)?.text
      app.press('enter')
      assert.equal(errorOf(app), error)
      assert.equal(promptOf(app)?.text, text)
      assert.equal(errorOf(app.press('x')), '')
    })
  }
})

describe('no value is requested', () => {
  test('to scale a global service', () => {
    const app = onService('agent').press('s')
    assert.equal(promptOf(app), null)
    assert.match(app.notice, /^agent is global/)
  })

  test('in a read-only session', () => {
    const app = appWith(reading, { isReadOnly: true }).press('3', 's')
    assert.match(app.notice, /--read-only/)
  })

  test('without a selection', () => {
    assert.equal(appWith({ ...reading, services: [] }).press('3', 's').notice, 'Nothing is selected here')
  })

  test('to change the image of several services', () => {
    const app = onService('agent').press('space', 'down', 'space', 'e')
    assert.match(app.notice, /^You can edit one service at a time/)
  })
})

describe('labels are completed', () => {
  const completeLabel = (app: App, typed: string) => {
    app.press('L').type(typed).press('tab')
    return promptOf(app)?.text
  }
  test('from the labels of the same node', () => assert.equal(completeLabel(onNode('w1'), 'di'), 'disk'))
  test('from the labels of other nodes', () => assert.equal(completeLabel(onNode('old box'), 'zone=b'), 'zone=b'))
  test('after a name in a command', () => {
    const app = appWith(reading).press(':').type('label w1 zo').press('tab')
    assert.equal(promptOf(app)?.text, 'label w1 zone')
    assert.equal(promptOf(appWith(reading).press(':').type('label age').press('tab'))?.text, 'label agent ')
    assert.equal(promptOf(appWith(reading).press(':').type('scale api ').press('tab'))?.text, 'scale api ')
  })
  test('without values that may be secret', () => assert.equal(completeLabel(onNode('w2'), 'api-token='), 'api-token='))
})

describe('a key that needs no value', () => {
  const DIRECT_KEYS: readonly (readonly [title: string, app: () => App, key: string, operation: Operation])[] = [
    ['rolls back a service', () => onService('api'), 'u', { kind: 'roll-back', ...api }],
    [
      'resumes an update',
      () => onService('shop_web'),
      'U',
      { kind: 'resume-update', serviceId: serviceIdOf('shop_web'), name: 'shop_web' },
    ],
    ['removes a service', () => onService('api'), 'ctrl+d', { kind: 'remove-service', ...api }],
    [
      'removes a node that is Ready by force',
      () => onNode('w1'),
      'ctrl+d',
      { kind: 'remove-node', ...node('w1'), isForced: true },
    ],
    [
      'removes a node that is Down without force',
      () => onNode('old box'),
      'ctrl+d',
      { kind: 'remove-node', ...node('old box'), isForced: false },
    ],
    [
      'removes a stack',
      () => appWith(reading).press('5'),
      'ctrl+d',
      { kind: 'remove-stack', stack: 'shop', name: 'shop' },
    ],
  ]
  for (const [title, app, key, operation] of DIRECT_KEYS) {
    test(title, () => assert.deepEqual(actionOf(app().press(key)), operation))
  }

  test('does not remove services without a stack', () => {
    const app = appWith(reading).press('5', 'G', 'ctrl+d')
    assert.equal(app.notice, 'Nothing is selected here')
  })
})

describe('an operation in the command prompt', () => {
  const LINES: readonly (readonly [line: string, expected: unknown])[] = [
    ['drain w1', { kind: 'drain', ...node('w1') }],
    ['cordon w1', { kind: 'pause', ...node('w1') }],
    ['promote w1', { kind: 'promote', ...node('w1') }],
    ['demote m2', { kind: 'demote', ...node('m2') }],
    ['restart api', { kind: 'force-update', ...api }],
    ['scale api 5', { kind: 'scale', ...api, replicas: 5 }],
    ['scale   ap   5 ', { kind: 'scale', ...api, replicas: 5 }],
    ['image api nginx:1.27', { kind: 'change-image', ...api, resolution: UNRESOLVED, image: 'nginx:1.27' }],
    ['image api nginx', { kind: 'change-image', ...api, resolution: UNRESOLVED, image: 'nginx:latest' }],
    ['image api :1.9', { kind: 'change-image', ...api, resolution: UNRESOLVED, image: 'registry:5000/team/api:1.9' }],
    ['label w1 zone=b', { kind: 'label-node', ...node('w1'), set: { zone: 'b' }, unset: [] }],
    ['label w1 zone-', { kind: 'label-node', ...node('w1'), set: {}, unset: ['zone'] }],
    ['label old box a=b', { kind: 'label-node', ...node('old box'), set: { a: 'b' }, unset: [] }],
    ['label api tier=db', { kind: 'label-service', ...api, set: { tier: 'db' }, unset: [] }],
    ['history-limit 3', { kind: 'set-history-limit', limit: 3, name: 'the swarm' }],
    ['history 3', { kind: 'set-history-limit', limit: 3, name: 'the swarm' }],
    ['hist 3', { kind: 'set-history-limit', limit: 3, name: 'the swarm' }],
    ['hi 3', { kind: 'set-history-limit', limit: 3, name: 'the swarm' }],
    ['rollback api', { kind: 'roll-back', ...api }],
    ['resume shop_web', { kind: 'resume-update', serviceId: serviceIdOf('shop_web'), name: 'shop_web' }],
    ['rm api', { kind: 'remove-service', ...api }],
    ['remove old box', { kind: 'remove-node', ...node('old box'), isForced: false }],
    ['remove shop', { kind: 'remove-stack', stack: 'shop', name: 'shop' }],
    ['scale nothing 5', 'There is no service "nothing"'],
    ['scale a 5', '"a" matches agent, api: type more'],
    ['drain w9', 'There is no node "w9": did you mean "w1"?'],
    ['rollback agent', 'agent has no previous version to roll back to'],
  ]
  for (const [line, expected] of LINES) {
    test(`:${line}`, () => {
      const app = appWith(reading).press(':').type(line).press('enter')
      assert.deepEqual(actionOf(app), expected)
    })
  }

  const INVALID_LINES: readonly (readonly [line: string, kept: string, error: string])[] = [
    ['scale api many', 'many', '"many" is not a number of replicas: enter a whole number from 0 to 100000'],
    ['history x', 'x', '"x" is not a number of tasks: enter a whole number from 0 to 100000'],
    ['label api zone=a foo', 'zone=a foo', '"foo" has no value: foo=VALUE sets the label, foo- removes it'],
  ]
  for (const [line, kept, error] of INVALID_LINES) {
    test(`:${line} keeps the invalid value and shows the error`, () => {
      const prompt = promptOf(appWith(reading).press(':').type(line).press('enter'))
      assert.deepEqual([prompt?.text, prompt?.error], [kept, error])
    })
  }

  test('does not change the image of several services', () => {
    const app = onService('api').press('space', 'space', ':').type('image nginx:1.27').press('enter')
    assert.match(app.notice, /You can change the image of one service at a time/)
    assert.equal(app.state.swarm.operations.question, null)
  })

  test('applies to the selected object if no name is given', () => {
    const app = onService('api')
    assert.deepEqual(actionOf(app.press(':').type('scale 5').press('enter')), { kind: 'scale', ...api, replicas: 5 })
    assert.deepEqual(actionOf(onService('api').press(':').type('rollback').press('enter')), {
      kind: 'roll-back',
      ...api,
    })
    assert.deepEqual(actionOf(onService('api').press(':').type('remove').press('enter')), {
      kind: 'remove-service',
      ...api,
    })
    assert.deepEqual(actionOf(onNode('w1').press(':').type('label a=b').press('enter')), {
      kind: 'label-node',
      ...node('w1'),
      set: { a: 'b' },
      unset: [],
    })
  })

  test('opens the prompt for a value if none is given', () => {
    assert.deepEqual(promptOf(appWith(reading).press(':').type('scale api').press('enter'))?.valueRequest, {
      kind: 'scale',
      targets: [{ id: serviceIdOf('api'), name: 'api' }],
    })
    assert.equal(promptOf(onService('api').press(':').type('image').press('enter'))?.kind, 'value')
  })

  test('is refused in a read-only session', () => {
    const app = appWith(reading, { isReadOnly: true }).press(':').type('drain w1').press('enter')
    assert.match(app.notice, /--read-only/)
  })
})
