import assert from 'node:assert/strict'
import { test } from 'node:test'
import { diagnoseSwarmState } from '../../../../source/engine/http/answer-problem.ts'
import { explainEngineProblem } from '../../../../source/swarm/connection/engine-problem.ts'
import { App } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const diagnose = fields =>
  diagnoseSwarmState({ Name: 'm2', Swarm: { LocalNodeState: 'active', ControlAvailable: true, ...fields } })

/** A dashboard that starts after the quorum is lost. */
function startWithoutQuorum(NodeAddr: string) {
  const RemoteManagers = [1, 2, 3].map(number => ({ Addr: `10.0.0.${number}:2377` }))
  const problem = diagnose({ NodeAddr, RemoteManagers, Error: 'The swarm does not have a leader.' })
  const app = new App().pass(0)
  for (let second = 0; second < 95; second++) {
    do app.pass(1000)
    while (app.state.swarm.polling.inFlight === null)
    app.fail(problem)
  }
  return app
}

test('the command for a new cluster has the address that the engine reports', () => {
  const app = startWithoutQuorum('10.0.0.2')
  assert.match(frameOf(app.state), /on 10.0.0.1 and 10.0.0.3.*on 10.0.0.2 only.*--advertise-addr 10.0.0.2 .*c copy/s)
  assert.doesNotMatch(frameOf(app.press('c').state), /Not copied/)
  assert.match(
    frameOf(app.press('tab').state),
    /Remove the lost managers with docker node rm, which deletes a node's labels/,
  )
})

test('with a placeholder, that command cannot be copied', () => {
  const app = startWithoutQuorum('')
  assert.match(frameOf(app.state), /--advertise-addr ADDRESS/)
  assert.doesNotMatch(frameOf(app.state), /c copy/)
  assert.match(frameOf(app.press('c').state), /Not copied/)
})

test('a manager that a wrong address has stopped needs a restart of its engine', () => {
  const explain = NodeID =>
    explainEngineProblem(
      diagnose({ NodeID, Error: 'rpc error: code = Canceled desc = grpc: the client connection is closing' }),
    )
  assert.match(explain(''), /restart its engine: its containers then stop, and autolock asks for the key/)
  assert.match(explain('abc'), /try again soon/)
})
