/* Does on the simulator what a remedy says: by its command, or else by its effect. */
import assert from 'node:assert/strict'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { readSlot } from './judge-advice.ts'
import { isBadVersion, LABELS } from './play-past.ts'

/** The commands that a reader runs before a remedy. An alternative has only the steps that prepare it. */
export function listStepsBefore({ instruction }, before) {
  const isAlternative = words => words.startsWith('Or ')
  const lastChoice = before.findLastIndex(one => !one.instruction.startsWith('First '))
  if (isAlternative(instruction)) return before.slice(lastChoice + 1).filter(({ command }) => changesSwarm(command))
  const branch = before.slice(
    Math.max(
      0,
      before.findLastIndex(one => isAlternative(one.instruction)),
    ),
  )
  return branch.filter(({ command }) => changesSwarm(command))
}

export function runCommands(swarm, remedies) {
  for (const [index, { command }] of remedies.entries()) {
    if (index > 0) swarm.pass(MINUTE_MS / 2)
    applyCommand(swarm, command)
  }
}

/** Returns a function for each way to follow the remedy. `subject`: the name of its service or node. */
export function listWaysToFollow(remedy, subject, steps) {
  const { effect, command, instruction } = remedy
  if (changesSwarm(command)) return [swarm => runCommands(swarm, [...steps, remedy])]
  const labelled = findNodeToLabel(instruction)
  if (labelled) return [swarm => swarm.changeNode(labelled, { Labels: LABELS })]
  const nodes = [...new Set(instruction.match(/\bnode\d\b/g) ?? subject.match(/^node\d$/) ?? [])]
  switch (effect) {
    case 'look':
    case 'other':
      return []
    case 'bring-back':
      return nodes.map(node => swarm => bringBack(swarm, node))
    case 'run-elsewhere':
      if (instruction.includes('load balancer')) return []
      return [
        swarm => addNode(swarm, instruction, subject),
        ...(/relax|remove/i.test(instruction) ? [swarm => constrain(swarm, subject, () => [])] : []),
      ]
    case 'tie':
      return [swarm => tie(swarm, instruction, nodes[0])]
    case 'go-back':
      return [swarm => rollBackIfGood(swarm, subject)]
    default:
      return assert.fail(`${effect} without a command: ${instruction}`)
  }
}

/** The node that a sentence without a command wants to have the label. */
export const findNodeToLabel = instruction =>
  /(?:give|make) (node\d)\S*(?: the label|, the new entry of its machine, meet node\.labels)/i.exec(instruction)?.[1]

/** "If the newer version has worked". */
function rollBackIfGood(swarm, service) {
  const { PreviousSpec } = swarm.call('GET', `/services/${service}`).value
  if (!isBadVersion(PreviousSpec.TaskTemplate)) applyCommand(swarm, `docker service rollback ${service}`)
}

function bringBack(swarm, machine) {
  swarm.simulator.inject({ kind: 'machine', machine, action: 'start' })
  swarm.changeNode(machine, { Availability: 'active' })
}

/** The last machine is in no swarm. */
function addNode(swarm, instruction, subject) {
  const machine = Object.keys(swarm.simulator.world.machines).at(-1)
  const { Manager, Worker } = swarm.call('GET', '/swarm').value.JoinTokens
  const isManager = subject === 'panel' || /as (?:a )?manager|manager run|more managers|==manager/.test(instruction)
  const JoinToken = isManager ? Manager : Worker
  swarm.begin('POST', '/swarm/join', { ListenAddr: '0.0.0.0:2377', RemoteAddrs: ['10.0.1.1:2377'], JoinToken }, machine)
  swarm.pass(MINUTE_MS / 2)
  assert.ok(swarm.hasNode(machine) || JoinToken === Manager)
  if (instruction.includes('label'))
    swarm.changeNode(machine, { Labels: instruction.includes('sdd') ? { sdd: 'true' } : LABELS })
}

/** Without a named node, the user finds the volume with the most work. "Then" waits until the node is back. */
function tie(swarm, instruction, named) {
  const [, service] = /(?:limit|node\d to) (\w+)/i.exec(instruction)
  const node = named ?? readSlot(swarm, service).fullest
  if (!swarm.hasNode(node)) return
  const isExcluded =
    service === 'queue' && swarm.call('GET', `/nodes/${swarm.idOf(node)}`).value.Spec.Role === 'manager'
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
