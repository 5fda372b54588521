import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { maskUserSecrets, redactState } from '../../../../source/demo/redact-state.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec } from '../../../helpers/simulated-swarm.ts'
import {
  changeMachine,
  createWorld,
  exited,
  propose,
  screenOf,
  skipMinutes,
  UNUSABLE,
  untilStep,
  untilUser,
} from './work-world.ts'

describe('the nodes', () => {
  const list = (line, rename = name => name) => {
    const session = createWorld().open()
    session.adapt = reading => ({
      ...reading,
      nodes: reading.nodes.map(({ Description, Spec, ...node }) => ({
        ...node,
        Description: { ...Description, Hostname: rename(Description.Hostname) },
        Spec: { ...Spec, Labels: { zone: /[24]/.test(Description.Hostname) ? 'a' : 'b' } },
        Version: { Index: node.Version.Index + 1 },
      })),
    })
    return propose(session.pass(2), line).steps().join().replaceAll(' waiting', '') || session.app.notice
  }

  for (const [line, expected] of [
    ['all -- up', 'node4,node5,node2,node3,node1'],
    ['workers node4', 'node4,node5'],
    ['managers --reboot', 'node2,node3,node1'],
    ['zone=a -- up', 'node4,node2'],
    ['zone=A -- up', 'node4,node2'],
    ['rack=7 -- up', 'No node has the label rack=7: docker node inspect shows the labels'],
  ])
    test(line, () => assert.equal(list(line), expected))

  test('a whole name wins over a group, and the start of a name does not', () => {
    assert.equal(
      list('workers -- up', name => name.replace('node2', 'workers')),
      'workers',
    )
    assert.equal(
      list('workers', name => name.replace('node2', 'workers2')),
      'node4,node5',
    )
  })
})

test('nodes that need it get the command and the reboot, with one question, and our own node comes last, by hand', () => {
  const world = createWorld({ statuses: { node2: { kind: 'local' } }, results: { 'node4 condition': exited(1) } })
  const session = propose(world.open(), 'all --if due --reboot -- up').pass(3)
  assert.match(screenOf(session), /Last and by hand, because swarmtop runs there: node2/)
  assert.deepEqual(world.runs, [])
  untilUser(session.press('enter')).pass(10)
  assert.deepEqual(world.runs, ['node4 condition', 'node5 condition', 'node5 command', 'node5 reboot'])
  assert.equal(untilUser(session.press('enter')).pass(30).held, 'node2 is next, and you work on it by hand')
  assert.ok(!session.sent.includes('drain node2'))
  assert.match(
    screenOf(untilUser(session.press('enter'))),
    /node2 is empty. Do your work.*run +up .*reboot +sudo -n reboot/s,
  )
  assert.match(screenOf(untilUser(session.press('enter'))), /Finished: 4 nodes, 1 needed nothing/)
  assert.doesNotMatch(world.runs.join(), /node2/)
  assert.deepEqual(
    session.sent,
    ['node5', 'node3', 'node1', 'node2'].flatMap(name => [`drain ${name}`, `activate ${name}`]),
  )
  assert.equal(world.files.size, 0)
})

test('nothing starts before the plan is shown', () => {
  const session = createWorld().open()
  session.onOtherEffect = () => {}
  assert.equal(propose(session, 'all -- up').press('enter').phase, 'proposed')
})

test('access and sudo are checked on all nodes before the first drain', () => {
  const world = createWorld({ statuses: { node1: UNUSABLE, node2: { sudo: 'fails' } } })
  const session = untilUser(world.start('all -- sudo up'))
  assert.match(screenOf(session), /commands can't run on node1.*It has no sshd/s)
  assert.equal(session.press('W', 'x').pass(2).held, 'sudo fails on node2')
  assert.deepEqual([session.sent, world.runs], [[], []])
  world.statuses.node2 = {}
  untilStep(session.press('enter'), 'node4 returning')
})

describe('a failure', () => {
  for (const [run, result, reason] of [
    ['condition', exited(127), 'the test of --if on node4 failed with exit code 127'],
    ['command', exited(1), 'the command on node4 failed with exit code 1'],
    ['command', { kind: 'timed-out' }, 'the command on node4 exceeded its time limit of 30 min'],
    ['command', { kind: 'lost' }, 'the command on node4 lost its connection, so its result is unknown'],
    ['reboot', exited(1), 'the reboot command on node4 failed with exit code 1'],
  ]) {
    test(`${reason}: only Enter repeats it`, () => {
      const world = createWorld({ results: { [`node4 ${run}`]: result }, lines: ['E: no space'] })
      const session = untilUser(world.start('workers --if due --reboot -- up'))
      assert.match(screenOf(session), /Enter run again .* x skip {2}A abort.*E: no space/s)
      const count = world.runs.length
      assert.equal(untilUser(session.press('s', 's')).held, reason)
      const next = untilUser(world.open({ session: 'two' }).press('enter'))
      assert.equal(world.runs.length, count)
      untilUser(next.press('enter'))
      assert.deepEqual(world.runs.slice(count - 1), [`node4 ${run}`, `node4 ${run}`])
    })
  }

  for (const [keys, runs] of [
    [['x'], ['node5 command', 'node5 reboot']],
    [['W'], ['node4 reboot']],
    [['A', 'A'], []],
  ]) {
    test(`${keys} restores the node without a second run`, () => {
      const world = createWorld({ results: { 'node4 command': exited(1) } })
      const session = untilUser(untilUser(world.start('workers --reboot -- up')).press(...keys))
      assert.deepEqual(world.runs.slice(1), runs)
      assert.equal(session.sent[1], 'activate node4')
    })
  }

  test('a command that still runs on the node prevents the skip, the reboot and a second run', () => {
    for (const key of ['enter', 'W']) {
      const world = createWorld({ results: { 'node4 command': null } })
      const session = untilStep(world.start('node4 --reboot -- up'), 'node4 working').pass(3)
      assert.match(session.press('x').app.notice, /still at work/)
      world.statuses.node4 = { isBusy: true }
      world.end({ kind: 'lost' })
      assert.match(session.pass(1).press('x').app.notice, /still at work/)
      session.press(key).pass(10)
      assert.match(skipMinutes(session, 30).held, /still runs on node4/)
      assert.equal(world.runs.length, 1)
      world.statuses.node4 = {}
      session.press('enter').passUntil('the next command', () => world.runs.length === 2)
    }
  })
})

test('no command runs twice, after whichever write the session is killed', () => {
  for (let last = 1; ; last++) {
    const world = createWorld()
    const first = propose(world.open(), 'node4 --if due --reboot -- up')
    let writes = 0
    first.dieAt = done => 'written' in done && ++writes === last
    first.press('enter').passUntil('the end', () => first.isDead || first.steps().includes('node4 returning'))
    if (!first.isDead) return assert.ok(last > 12)
    world.open({ session: 'two' }).press('enter').pass(12)
    assert.deepEqual(world.runs, [...new Set(world.runs)])
  }
})

test('a command is not sent unless its start is stored', () => {
  const world = createWorld()
  const session = untilStep(world.start('node4 -- up'), 'node4 working')
  session.trouble = 'the disk is full'
  session.pass(5)
  assert.deepEqual(world.runs, [])
  session.trouble = null
  session.press('enter').pass(2)
  assert.deepEqual(world.runs, ['node4 command'])
})

test('a second drain, after someone has activated the node, does not repeat the command', () => {
  const world = createWorld({ results: { 'node4 command': null } })
  const session = untilStep(world.start('node4 -- up'), 'node4 working').pass(3)
  const { ID, Version, Spec } = world.swarm.nodes().find(node => node.Description.Hostname === 'node4')
  world.swarm.call('POST', `/nodes/${ID}/update?version=${Version.Index}`, { ...Spec, Availability: 'active' })
  assert.match(untilUser(session).press('x').app.notice, /still at work/)
  world.end(exited(0))
  untilStep(session.press('enter'), 'node4 returning')
  assert.deepEqual(world.runs, ['node4 command'])
})

describe('a reboot', () => {
  test('ends with a new boot ID, not with its exit code or a boot before the drain', () => {
    const world = createWorld({ results: { 'node4 reboot': exited(0) } })
    const session = propose(world.open(), 'node4 --reboot')
    world.statuses.node4 = { bootId: '2' }
    assert.equal(skipMinutes(session.press('enter').pass(20), 15).held, 'node4 has not rebooted after 15 min')
    world.statuses.node4 = { bootId: '3' }
    untilStep(session.press('enter'), 'node4 returning')
    assert.deepEqual(world.runs, ['node4 reboot'])
  })

  test('is not sent if another manager has failed during the command', () => {
    const world = createWorld({ results: { 'node2 command': null } })
    const session = untilStep(world.start('node2 --reboot -- up'), 'node2 working').pass(3)
    changeMachine(world, 'node3', 'kill')
    session.pass(20)
    world.end(exited(0))
    assert.match(skipMinutes(session.pass(2), 2).held, /quorum/i)
    assert.deepEqual(world.runs, ['node2 command'])
  })

  test('of the first host keeps swarmtop with the second one until the node is back', () => {
    const world = createWorld({ results: { 'node1 reboot': { kind: 'lost' } } })
    const session = world.start('node1 --reboot').passUntil('it', () => world.runs.length > 0)
    const answer = session.onOtherEffect
    const probedSteps = []
    session.onOtherEffect = effect => {
      if (effect.kind !== 'probe') return answer(effect)
      if (session.app.state.swarm.polling.link.kind === 'live') probedSteps.push(...session.steps())
      session.app.happen({ kind: 'probe-failed', requestId: effect.requestId, problem: session.refusal })
    }
    changeMachine(world, 'node1', 'stop')
    session.pass(40)
    changeMachine(world, 'node1', 'start')
    assert.equal(session.pass(40).app.state.swarm.reading.host, 1)
    world.statuses.node1 = { bootId: '2' }
    untilUser(session).pass(10)
    assert.match(probedSteps.join(), /^node1 (?:activating|recovering)/)
  })

  test('of the only connection is awaited', () => {
    const world = createWorld({ results: { 'node1 reboot': { kind: 'lost' } } })
    const session = world.start('node1 --reboot', { machines: ['node1'] }).passUntil('it', () => world.runs.length > 0)
    changeMachine(world, 'node1', 'stop')
    world.statuses.node1 = { bootId: '2' }
    assert.match(screenOf(session.pass(40)), /Waiting for new data/)
    changeMachine(world, 'node1', 'start')
    assert.equal(untilUser(session).phase, 'over')
  })
})

test('the next node waits for the services, except those that were short before', () => {
  const world = createWorld()
  const addPending = name => {
    const spec = serviceSpec(name, { replicas: 1 })
    world.swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Placement: { Constraints: ['node.id==x'] } } })
  }
  addPending('old')
  const session = untilStep(world.start('workers -- up'), 'node4 returning')
  addPending('new')
  untilStep(session, 'node4 recovering').press('enter', 'x').pass(2)
  assert.match(skipMinutes(session, 10).held, /10 min. Waiting for the recovery of new 0\/1$/)
  world.swarm.call('DELETE', '/services/new')
  untilStep(session.press('enter'), 'node4 confirming')
})

describe('the next node is not drained', () => {
  for (const [name, change, reason] of [
    ['if a finished node is down', world => changeMachine(world, 'node4', 'kill'), /node4 went down after/],
    ['if its access has ended', world => Object.assign(world.statuses, { node5: UNUSABLE }), /can't run on node5/],
  ]) {
    test(name, () => {
      const world = createWorld()
      const session = untilUser(world.start('workers -- up'))
      change(world)
      assert.match(untilUser(skipMinutes(session, 2).press('enter')).held, reason)
      assert.ok(!session.sent.includes('drain node5'))
    })
  }

  test('while an earlier command runs on a later node', () => {
    const session = createWorld({ statuses: { node3: { isBusy: true } } })
      .start('managers --reboot')
      .pass(10)
    assert.match(screenOf(session), /An earlier command still runs on node3/)
    assert.deepEqual(session.sent, [])
  })

  test('while the command of a skipped node may run', () => {
    const world = createWorld({ results: { 'node2 command': null } })
    const session = untilStep(world.start('managers -- up'), 'node2 working').pass(3)
    world.statuses.node2 = UNUSABLE
    world.end({ kind: 'lost' })
    session.pass(1).press('x').pass(15)
    world.statuses.node2 = { isBusy: true }
    assert.deepEqual(session.pass(20).sent, ['drain node2', 'activate node2'])
    world.statuses.node2 = {}
    untilStep(session, 'node3 working')
  })
})

describe('a manager that is still busy after an abort', () => {
  function abortCommand() {
    const world = createWorld({ results: { 'node2 command': null } })
    const session = untilStep(world.start('node2 -- up'), 'node2 working').pass(3)
    world.statuses.node2 = { isBusy: true, sessionId: '42' }
    return { world, session: untilUser(session.press('A', 'A')).press('enter') }
  }

  for (const [line, step] of [
    ['node3 --reboot', 'returning'],
    ['node3', 'in-hand'],
  ]) {
    test(`holds :maintenance ${line}, even while its ssh fails for a moment`, () => {
      const { world, session } = abortCommand()
      assert.match(
        screenOf(propose(session, line)),
        /Refused: An earlier command still runs on node2: see ps -s 42 there/,
      )
      world.statuses.node2 = UNUSABLE
      assert.match(session.press('enter').pass(20).press('W', 'enter').pass(2).held, /still runs on node2/)
      assert.ok(!session.sent.includes('drain node3'))
      untilStep(skipMinutes(session, 2).press('enter'), `node3 ${step}`)
    })
  }

  test('is read again before a reboot if it could not be read before', () => {
    const world = createWorld({ statuses: { node2: UNUSABLE }, results: { 'node3 command': null } })
    const session = untilStep(world.start('node3 --reboot -- up'), 'node3 working').pass(3)
    world.statuses.node2 = { isBusy: true }
    world.end(exited(0))
    assert.match(untilUser(session).held, /still runs on node2/)
  })

  test('is named during the turn of the user if its answer comes late', () => {
    const { session } = abortCommand()
    const [answer, late] = [session.onOtherEffect, []]
    session.onOtherEffect = effect => late.push(effect)
    untilStep(propose(session, 'node3').press('enter'), 'node3 in-hand')
    late.forEach(answer)
    assert.match(screenOf(session), /Keep node3 on, if you can. An earlier command still runs on node2/)
  })

  test('is found by a later session, and does not delay a worker', () => {
    const { world } = abortCommand()
    const session = untilUser(world.start('node4 node3 --reboot', { session: 'two' }))
      .press('enter')
      .pass(30)
    assert.deepEqual(session.sent, ['drain node4', 'activate node4'])
  })
})

describe('the result', () => {
  const system = (kernel, engine, isRebootDue) => ({ system: { kernel, engine, isRebootDue } })

  test('has the kernel and the engine before and after, also after a restart', () => {
    const world = createWorld({ results: { 'node4 command': null } })
    const first = untilStep(world.start('workers --reboot -- up'), 'node4 working').pass(3)
    world.statuses.node4 = system('6.1.0-18-amd64', '28.5.2', false)
    world.end(exited(0))
    untilStep(first, 'node4 returning')
    const session = untilUser(world.open({ session: 'two' }).press('enter'))
    const upgraded = /node4.* kernel 6.1.0-17-amd64 → 6.1.0-18-amd64, Docker 28.5.1 → 28.5.2, no/
    assert.match(screenOf(session), upgraded)
    untilStep(session.press('enter'), 'node5 returning')
    Object.assign(world.statuses.node5, system('6.1.0-17-amd64', '28.5.1', true))
    const screen = screenOf(untilUser(session))
    assert.match(screen, /node5 .* reboot due.*A reboot is still due on node5.*node5: kernel 6.1.0-17-amd64 as before/s)
    assert.match(screen, upgraded)
    assert.match(session.app.journal().join('\n'), upgraded)
  })

  test('names an exit code of --if other than 1, and its error stays out of casts', () => {
    const results = { 'node4 condition': exited(2), 'node5 condition': exited(1) }
    const world = createWorld({ results, lines: ['test: --reboto: unexpected operator'] })
    const session = untilUser(world.start('workers --if test -f /due --reboto -- up'))
    assert.match(
      screenOf(session),
      /1 needed nothing, 1 skipped.*node4: --if ended with exit code 2: test: --reboto: unex/s,
    )
    assert.doesNotMatch(frameOf(redactState(session.app.state)), /unexpected/)
  })
})

test('the plan has the text of @upgrade for each system, and the warnings', () => {
  const world = createWorld({ statuses: { node5: { isRoot: true, packageManager: 'dnf' } } })
  const screen = screenOf(propose(world.open(), 'workers --timeout 30 -- @upgrade'))
  assert.match(screen, /"--timeout 30" means seconds.*may also upgrade and restart Docker.*# node4.*sudo -n apt-get/s)
  assert.match(screen, /# node5 *│\n│ +dnf -y/)
})

describe('secrets', () => {
  const castOf = ({ app }) => frameOf(redactState(maskUserSecrets(app.state)))

  test('the unlock key is hidden, and is in the state only until it is sent', () => {
    const world = createWorld({ statuses: { node2: { engine: 'locked' } } })
    const session = untilStep(world.start('node2 -- up'), 'node2 returning')
    assert.match(screenOf(session.type('SWMKEY-1-wrong').press('enter')), /Can't unlock node2: invalid key/)
    session.press('esc', 'enter').app.happen({ kind: 'pasted', text: 'the key:\n\n  SWMKEY-1-right\n\nPlease' })
    assert.doesNotMatch(screenOf(session), /SWMKEY/)
    assert.doesNotMatch(castOf(session), /characters/)
    world.statuses.node2 = {}
    session.press('enter')
    assert.deepEqual(world.keys, ['SWMKEY-1-wrong', 'SWMKEY-1-right'])
    assert.doesNotMatch(JSON.stringify([session.app.state.ui, session.app.state.swarm.maintenance]), /SWMKEY/)
    assert.equal(untilUser(session).phase, 'over')
  })

  test('the output is visible and can be scrolled, but is not in casts, events or the file', () => {
    const lines = [...Array.from({ length: 100 }, (_, index) => `private ${index}.`), '  a   b\u001b[2J\r\u0007']
    const world = createWorld({ results: { 'node4 command': exited(1) }, lines })
    const session = world.open().type(':maintenance node4 --if due hidden -- up hidden')
    assert.doesNotMatch(castOf(session), /hidden/)
    assert.doesNotMatch(castOf(session.press('enter')), /hidden/)
    assert.match(screenOf(untilUser(session.press('enter'))), /│ {3}a {3}b␛\[2J␍␇/)
    assert.doesNotMatch(castOf(session) + JSON.stringify(session.app.state.swarm.journal), /private|hidden/)
    assert.doesNotMatch(JSON.stringify([...world.files]), /private/)
    const [, first] = /private (\d+)/.exec(screenOf(session))
    assert.match(screenOf(session.press('pageup')), new RegExp(`private ${first - 1}\\. +│\n└`))
  })

  test('a command with a password is not stored, and continues only after it is typed again', () => {
    const world = createWorld()
    world.start('node4 -- up --password hunter22')
    const session = untilUser(world.open({ session: 'two' }).press('enter'))
    assert.doesNotMatch(JSON.stringify([...world.files]), /hunter22/)
    for (const line of ['node4 -- other', 'node5 -- up --password other'])
      assert.match(propose(session, line).press('enter').pass(2).held, /type the same :maintenance line/)
    untilStep(propose(session, 'node4 -- up --password hunter22').press('enter'), 'node4 returning')
    assert.deepEqual(world.texts, ['up --password hunter22'])
  })
})

test('--read-only neither proposes nor continues commands', () => {
  const world = createWorld()
  const settings = { isReadOnly: true }
  assert.match(propose(world.open({ settings }), 'all --reboot').app.notice, /read-only/i)
  world.start('node4 -- up')
  const session = world.open({ settings, session: 'two' })
  session.onOtherEffect = ({ kind }) => assert.doesNotMatch(kind, /machine/)
  assert.equal(session.press('enter', 'T').pass(10).phase, 'found')
})

test('quitting warns that the command continues', () => {
  const session = createWorld({ results: { 'node4 command': null } }).start('node4 -- up')
  assert.match(untilStep(session, 'node4 working').pass(3).press('ctrl+c').app.notice, /stop, but not its command/)
})

test('Tab completes groups, flags and named commands', () => {
  const session = createWorld().open({ settings: { work: { commands: { upgrade: 'a' } } } })
  for (const text of [':maintenance wo', ' --r', ' -- u']) session.type(text).press('tab')
  assert.equal(session.app.state.ui.navigation.prompt.text, 'maintenance workers --reboot -- upgrade')
})

test('pasted lines stay lines, unless they end with a backslash', () => {
  const world = createWorld()
  const session = world.open().type(':')
  session.app.happen({ kind: 'pasted', text: 'maintenance node4 -- set -e\r\ncd /srv\r\nup \\\r\n--now\r\n' })
  assert.match(screenOf(session), /set -e␊cd \/srv␊up --now/)
  untilStep(session.press('enter', 'enter'), 'node4 returning')
  assert.deepEqual(world.texts, ['set -e\ncd /srv\nup --now'])
})
