import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { carryOut } from '../../../helpers/operations/carry-out.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** The service api, of the stack shop, is selected. node4 is drained. */
function open() {
  const swarm = simulatedSwarm({ epochMs: EPOCH_MS })
  swarm.create({ ...serviceSpec('api', { replicas: 2 }), Labels: { 'com.docker.stack.namespace': 'shop' } })
  swarm.create(serviceSpec('web', { replicas: 2 }))
  swarm.pass(30_000)
  changeNode4(swarm, 'drain')
  swarm.pass(30_000)
  return new AppOnSwarm(swarm).pass(1)
}

function changeNode4(swarm, kind) {
  const nodeId = swarm.nodes().find(({ Description }) => Description.Hostname === 'node4').ID
  carryOut(swarm, { kind, nodeId, name: 'node4' })
}

const removeApi = ({ swarm }) => swarm.call('DELETE', '/services/api')
const enter = (session, line) => session.type(line).press('enter')

function confirm(session) {
  const { name } = session.pass(1).app.state.swarm.operations.question.question.confirmation
  return name === undefined ? session.press('y') : enter(session, name)
}

function isWarned(session) {
  const notices = [session.app.notice]
  session.pass(10, () => notices.push(session.app.notice))
  return notices.some(notice => notice.startsWith('The selected item is gone'))
}

describe('the warning that the selected item is gone', () => {
  for (const line of [':remove api', ':remove shop'])
    test(`does not follow ${line}`, () => {
      const session = confirm(enter(enter(open(), ':services'), line))
      assert.equal(isWarned(session), false)
      assert.match(frameOf(session.app.state), /› web/)
    })

  for (const line of [':scale api 3', ':remove web'])
    test(`follows a removal by someone else, even after ${line}`, () => {
      const session = confirm(enter(enter(open(), ':services'), line)).pass(1)
      removeApi(session)
      assert.equal(isWarned(session), true)
    })

  for (const [line, expected] of [
    [':scale api 3', true],
    [':activate node4', false],
  ])
    test(`${expected ? 'follows' : 'does not follow'} a node that leaves the filter after ${line}`, () => {
      const session = confirm(enter(enter(enter(open(), ':nodes'), '/node4 drained').press('down').pass(1), line))
      if (expected) changeNode4(session.swarm, 'activate')
      assert.equal(isWarned(session), expected)
    })

  function selectFinding(session) {
    enter(enter(session, ':doctor'), '/drained').press('down').pass(1)
    assert.match(frameOf(session.app.state), /›.*node4 is drained/)
    return session
  }

  test('does not follow a fix in the doctor', () => {
    assert.equal(isWarned(confirm(selectFinding(open()).press('a'))), false)
  })

  test("follows a fix by someone else, long after the user's last change", () => {
    const session = selectFinding(confirm(enter(open(), ':scale api 3')).pass(150))
    changeNode4(session.swarm, 'activate')
    assert.equal(isWarned(session), true)
  })
})
