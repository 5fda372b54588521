/*
 * A simulated swarm with several dashboards, a pipeline and a colleague at the docker CLI. Machines really go off for their
 * maintenance. The judge sees every request and every result.
 */
import { maintenanceLines } from '../../../../source/dashboard/screens/maintenance/maintenance-text.ts'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { driveSwarm, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { readInFull } from '../../../helpers/simulator/simulated-reader.ts'
import { REACHED } from '../../../operations/maintenance/maintenance-builders.ts'
import { UNUSABLE } from '../maintenance/work-world.ts'
import { readQuestion, startSecretSession, TLS_FILE } from '../secrets/secret-session.ts'
import { createJudge } from './judge-operators.ts'

export const SERVICES = ['api', 'web', 'worker']
/** A machine keeps running for a while after the decision to reboot it. */
const REBOOT = { runningSeconds: 12, offSeconds: 20 }

const IMAGES = {
  'app:missing': { isMissing: true },
  'app:good': {},
  'app:1': {},
  'app:worker': { exit: { chance: 1, afterMs: [90_000, 150_000], code: 0 } },
}

/** The node that the services of `TIGHT_SERVICES` need when the last nodes are drained. */
export const SPARE = 'node2'

const reserve = MemoryBytes => ({ Resources: { Reservations: { MemoryBytes } } })

/** By the reason why room is scarce. Each service is `[name, replicas, task template]`. A node has 8 GB. */
export const TIGHT_SERVICES = {
  label: () => [['pay', 1, { Placement: { Constraints: ['node.labels.pci==yes'] } }]],
  // Each service alone would always find room.
  memory: () =>
    ['pay', 'search'].map(name => [name, 1, { ...reserve(5e9), Placement: { Constraints: ['node.labels.big==yes'] } }]),
  'too little memory': nodeCount =>
    Array.from({ length: nodeCount - 1 }, (_, index) => [`db${index}`, 1, reserve(5e9)]),
  'one per node': nodeCount => [['proxy', nodeCount - 2, { Placement: { MaxReplicas: 1 } }]],
}

/**
 * The services of the stack `shop` use the secret `cert`. `updates`: their update settings, in the order of `SERVICES`.
 * `exitsAfterMs`: the run time of the tag `exits`. `scarcity`: a key of `TIGHT_SERVICES`. Such a swarm also has workers that
 * recycle themselves, and its dashboards get plans.
 */
export function createSharedSwarm(
  t,
  { seed = 1, managers = 3, updates = [], availabilities = {}, exitsAfterMs = 2000, scarcity = null } = {},
) {
  const exit = { chance: 1, afterMs: [exitsAfterMs, exitsAfterMs], code: 1 }
  const swarm = simulatedSwarm({ seed, managers, images: { ...IMAGES, 'app:exits': { exit } } })
  const SecretID = swarm.call('POST', '/secrets/create', { Name: 'cert', Data: btoa('first') }).value.ID
  const Secrets = [{ SecretID, SecretName: 'cert', File: TLS_FILE }]
  for (const [name, Availability] of Object.entries(availabilities)) swarm.changeNode(name, { Availability })
  for (const [index, Name] of SERVICES.entries())
    swarm.create({
      Name,
      Labels: { 'com.docker.stack.namespace': 'shop' },
      Mode: { Replicated: { Replicas: 4 } },
      UpdateConfig: { Parallelism: 2, Order: 'start-first', FailureAction: 'pause', Monitor: 5e9, ...updates[index] },
      TaskTemplate: { ContainerSpec: { Image: 'app:1', Secrets } },
    })
  if (scarcity !== null) addTightServices(swarm, scarcity, Secrets)
  swarm.pass(600_000)

  const judge = createJudge(swarm.simulator)
  const { machines } = swarm.simulator.world
  const [operators, bootCounts, secondsLeft] = [[], {}, {}]
  /** `undefined` during an election. */
  const findManager = () =>
    ['node1', 'node2', 'node3'].map(name => driveSwarm(swarm.simulator, name)).find(one => readInFull(one) !== null)

  function reboot(name) {
    secondsLeft[name] ??= REBOOT.runningSeconds + REBOOT.offSeconds
  }

  function advanceReboot(name) {
    secondsLeft[name] -= 1
    if (secondsLeft[name] === REBOOT.offSeconds) swarm.strike(name, 'stop')
    judge.judgeQuorum()
    if (secondsLeft[name] > 0) return
    delete secondsLeft[name]
    bootCounts[name] = (bootCounts[name] ?? 0) + 1
    swarm.strike(name, 'start')
  }

  function answerForMachine({ kind, target, requestId }, app) {
    const { id: nodeId, name } = target?.node ?? {}
    if (kind === 'plan-maintenance') app.happen({ kind: 'maintenance-planned', requestId, result: 'no copy' })
    if (kind === 'read-machine') {
      const status = machines[name].power === 'on' ? { ...REACHED, bootId: `${bootCounts[name]}` } : UNUSABLE
      app.happen({ kind: 'machine-read', requestId, nodeId, status })
    }
    if (kind !== 'run-on-machine') return
    reboot(name)
    app.happen({ kind: 'machine-output', requestId, lines: [], attempt: { kind: 'exited', exitCode: 0 } })
  }

  /** Starts a dashboard. `earlier`: the operator whose files it finds. */
  function open(user, earlier) {
    const files = earlier?.session.files ?? new Map()
    const options = { session: user, files, machines: ['node1', 'node2', 'node3'] }
    const { session, app, press, run, screen, write } = startSecretSession(t, { swarm, options })
    const operator = {
      ...{ name: `ops@${user}`, session, app, press, run, screen, write },
      ...{ confirmations: [], takenOver: [...(earlier?.takenOver ?? [])], hasConfirmedSinceDeploy: false },
      /** Decides whether a request or its answer is lost. */
      lose: () => null,
      /** The lines of the panel "Now". */
      now: () =>
        maintenanceLines(app.state)
          .map(({ text }) => text)
          .filter(Boolean)
          .join('\n'),
      results: () =>
        app.state.swarm.journal.filter(({ kind }) => kind === 'sequence').map(one => describeEntry(one).text),
      isBusy: () => app.state.swarm.operations.sequences.length > 0 || ['going', 'found'].includes(session.phase),
      hangUp() {
        session.isDead = true
        operators.splice(operators.indexOf(operator), 1)
      },
      /** Says yes to the open question, if there is one. */
      async confirm() {
        if (app.state.swarm.operations.question === null) return
        await press('?')
        operator.confirmations.push(readQuestion(app))
        operator.announcement = app.state.swarm.operations.question.question.risks.map(({ text }) => text).join('\n')
        operator.hasConfirmedSinceDeploy = true
        await press('y')
      },
      async maintain(line, ...keys) {
        await run(`maintenance ${line}`)
        await press(...keys, 'y')
        await operator.confirm()
      },
    }
    session.hasPlans = scarcity !== null
    const watcher = judge.watch(operator)
    const performOther = session.onOtherEffect
    session.onOtherEffect = effect => {
      performOther(effect)
      answerForMachine(effect, app)
    }
    session.adapt = reading => {
      watcher.onReading()
      return reading
    }
    session.onRequest = operation => {
      const lost = operator.lose(operation)
      watcher.onRequest(operation, lost)
      return lost
    }
    app.observe = (_event, _before, after) => {
      for (const entry of after.newJournalEntries) watcher.onReport(describeEntry(entry).text)
    }
    operators.push(operator)
    return operator
  }

  function pass(seconds = 1) {
    for (let second = 0; second < seconds; second += 1) {
      swarm.pass(1000)
      for (const name of Object.keys(secondsLeft)) advanceReboot(name)
      for (const { app, session } of operators) {
        app.pass(1000)
        session.settle()
      }
    }
  }

  return {
    ...{ swarm, judge, operators, open, pass, reboot, findManager },
    isOn: name => machines[name].power === 'on' && !(name in secondsLeft),
    passUntil(isSo) {
      for (let second = 0; !isSo(); second += 1) {
        if (second > 600) throw new Error(`Timed out: ${operators.map(({ screen }) => screen()).join('\n')}`)
        pass()
      }
    },
    /** `isFromFile`: like a stack deploy, which also sets the secret of its file. */
    deploy(name, tag, { isFromFile = false } = {}) {
      judge.onDeploy(name)
      for (const operator of operators) operator.hasConfirmedSinceDeploy = false
      findManager().changeService(name, spec => {
        Object.assign(spec.TaskTemplate.ContainerSpec, { Image: `app:${tag}` }, isFromFile && { Secrets })
        return spec
      })
    },
    /** Running tasks keep working, and each new one exits, as if a database had gone. */
    breakNewTasks() {
      const { images } = swarm.simulator.world
      images['app:1'] = images['app:exits']
    },
    setAvailability(name, Availability) {
      judge.onColleague(name, Availability)
      findManager().changeNode(name, { Availability })
    },
    readNode: name => findManager().call('GET', `/nodes/${name}`).value.Spec,
  }
}

/** The services start while the spare node is paused, so that the drains have to move them. */
function addTightServices(swarm, scarcity, Secrets) {
  const nodeCount = swarm.nodes().length
  swarm.changeNode('node1', { Labels: { big: 'yes' } })
  swarm.changeNode(`node${nodeCount}`, { Labels: { pci: 'yes', big: 'yes' } })
  swarm.changeNode(SPARE, { Labels: { pci: 'yes', big: 'yes' }, Availability: 'pause' })
  const pool = ['pool', 4, { ContainerSpec: { Image: 'app:worker', Secrets } }]
  for (const [Name, Replicas, template] of [...TIGHT_SERVICES[scarcity](nodeCount), pool])
    swarm.create({
      Name,
      Mode: { Replicated: { Replicas } },
      UpdateConfig: { Monitor: 5e9 },
      TaskTemplate: { ContainerSpec: { Image: 'app:good', Secrets }, ...template },
    })
  swarm.pass(10_000)
  swarm.changeNode(SPARE, { Availability: 'active' })
}
