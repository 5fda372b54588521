/* Does on the simulator what a remedy says: by its command, or else by its effect. */
import assert from 'node:assert/strict'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { readSlot } from './judge-advice.ts'
import { LABELS } from './play-past.ts'

/** Returns a function for each way to follow the remedy. `subject`: the name of its service or node. */
export function listWaysToFollow({ effect, command, instruction }, subject) {
  if (changesSwarm(command)) return [swarm => applyCommand(swarm, command)]
  const nodes = [...new Set(instruction.match(/\bnode\d\b/g) ?? subject.match(/^node\d$/) ?? [])]
  switch (effect) {
    case 'look':
    case 'other':
      return []
    case 'bring-back':
      return nodes.map(node => swarm => bringBack(swarm, node))
    case 'run-elsewhere':
      return [
        swarm => addNode(swarm, instruction),
        ...(/relax|remove/i.test(instruction) ? [swarm => constrain(swarm, subject, () => [])] : []),
      ]
    case 'tie':
      return [swarm => tie(swarm, instruction, nodes[0])]
    default:
      return assert.fail(`${effect} without a command: ${instruction}`)
  }
}

function bringBack(swarm, machine) {
  swarm.simulator.inject({ kind: 'machine', machine, action: 'start' })
  swarm.changeNode(machine, { Availability: 'active' })
}

/** The last machine is in no swarm. */
function addNode(swarm, instruction) {
  const machine = Object.keys(swarm.simulator.world.machines).at(-1)
  const { Manager, Worker } = swarm.call('GET', '/swarm').value.JoinTokens
  const JoinToken = instruction.includes('manager') ? Manager : Worker
  swarm.begin('POST', '/swarm/join', { ListenAddr: '0.0.0.0:2377', RemoteAddrs: ['10.0.1.1:2377'], JoinToken }, machine)
  swarm.pass(MINUTE_MS / 2)
  assert.ok(swarm.hasNode(machine) || JoinToken === Manager)
  if (instruction.includes('label')) swarm.changeNode(machine, { Labels: LABELS })
}

/** Without a named node, the user finds the volume with the most work. "Then" waits until the node is back. */
function tie(swarm, instruction, named) {
  const [, service] = /(?:limit|node\d to) (\w+)/i.exec(instruction)
  const node = named ?? readSlot(swarm, service).fullest
  if (!swarm.hasNode(node)) return
  const isExcluded = service === 'queue' && swarm.call('GET', `/nodes/${node}`).value.Spec.Role === 'manager'
  if (isExcluded && instruction.includes('once that node can run it')) return
  if (instruction.startsWith('Then')) {
    bringBack(swarm, node)
    swarm.pass(MINUTE_MS)
  }
  constrain(swarm, service, old => [...old, `node.hostname==${node}`])
}

const constrain = (swarm, service, change) =>
  swarm.changeService(service, old => {
    const spec = structuredClone(old)
    spec.TaskTemplate.Placement.Constraints = change(spec.TaskTemplate.Placement.Constraints ?? [])
    return spec
  })
