import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { needsUser } from '../../../../source/dashboard/screens/maintenance/maintenance-text.ts'
import { formatMaintenanceFile } from '../../../../source/operations/maintenance/maintenance-file.ts'
import { parseMaintenanceFile } from '../../../../source/operations/maintenance/parse-maintenance-file.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { REACHED } from '../../../operations/maintenance/maintenance-builders.ts'

export const UNUSABLE = { kind: 'unusable', advice: { text: 'It has no sshd', command: '' }, needsManualRetry: false }
export const exited = exitCode => ({ kind: 'exited', exitCode })

function createSwarm() {
  const swarm = simulatedSwarm({ epochMs: EPOCH_MS })
  swarm.create(serviceSpec('web', { replicas: 3 }))
  swarm.pass(30_000)
  return swarm
}

/**
 * node1 to node3 are managers. No command is executed. `statuses`: by node. `results`: by `node4 command`; with `null`,
 * the command keeps running until `end`. A reboot without a result changes the boot ID.
 */
export function createWorld({ statuses = {}, results = {}, lines = [], swarm = createSwarm() } = {}) {
  const world = { swarm, statuses, results, runs: [], texts: [], keys: [], files: new Map(), open, start }

  function open(options = {}) {
    for (const stored of world.files.values())
      stored.maintenance = parseMaintenanceFile(
        formatMaintenanceFile(stored.maintenance, { pid: 1, host: 'a' }),
      ).maintenance
    const session = new AppOnSwarm(swarm, { files: world.files, ...options })
    session.onOtherEffect = effect =>
      answer(effect, event => session.app.happen({ ...event, requestId: effect.requestId }))
    return session
  }

  function answer({ kind, target, command, key }, reply) {
    const { id: nodeId, name } = target?.node ?? {}
    if (kind === 'plan-maintenance') reply({ kind: 'maintenance-planned', result: 'no copy' })
    if (kind === 'read-machine') reply({ kind: 'machine-read', nodeId, status: { ...REACHED, ...statuses[name] } })
    if (kind === 'unlock-machine') {
      world.keys.push(key)
      reply({ kind: 'unlock-answered', error: key.endsWith('right') ? null : 'invalid key' })
    }
    if (kind !== 'run-on-machine') return
    const run = `${name} ${command.stage}`
    world.runs.push(run)
    world.texts.push(command.text)
    if (command.stage === 'reboot' && !(run in results)) statuses[name] = { ...statuses[name], bootId: '2' }
    world.end = attempt => reply({ kind: 'machine-output', lines, attempt })
    world.end(run in results ? results[run] : exited(0))
  }

  function start(line, options) {
    return propose(open(options), line).press('enter')
  }
  return world
}

export const propose = (session, line) => session.type(`:maintenance ${line}`).press('enter')
export const screenOf = ({ app }) => frameOf(app.state)
export const untilUser = session =>
  session.passUntil('the user is needed', () => needsUser(session.app.state) || session.phase === 'over')
export const untilStep = (session, step) => session.passUntil(step, () => session.steps().includes(step))
export const changeMachine = ({ swarm }, machine, action) =>
  swarm.simulator.inject({ kind: 'machine', machine, action })

export function skipMinutes(session, minutes) {
  session.swarm.pass(minutes * MINUTE_MS)
  session.app.now += minutes * MINUTE_MS
  return session.pass(2)
}
