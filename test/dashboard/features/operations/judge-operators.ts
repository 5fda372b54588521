/*
 * Judges what dashboards send and report while others change the swarm. It reads the simulator's world, as it was at the last
 * reading of each dashboard, and the texts on the screen.
 */
import assert from 'node:assert/strict'

const LOCK = 'swarmtop.maintenance'
const UNFINISHED = ['updating', 'paused', 'rollback_started', 'rollback_paused']

export function createJudge({ world }) {
  const [stored] = Object.values(world.swarms)
  const nameOfNode = ({ description }) => description.hostname
  const readNodes = () => Object.values(stored.nodes).map(node => [nameOfNode(node), node.spec])
  /** By name. `wanted`: the availability that a node would have without swarmtop. */
  const wanted = Object.fromEntries(readNodes().map(([name, spec]) => [name, spec.availability]))
  const setBy = {}
  const deployedBy = {}
  const rotatedBy = {}
  const firstTaskIds = new Set(Object.keys(stored.tasks))

  function readWorld() {
    const tasks = Object.values(stored.tasks)
    const services = Object.values(stored.services).map(({ id, spec, previous, updateStatus }) => {
      const { Image, Secrets } = spec.TaskTemplate.ContainerSpec
      const own = tasks.filter(({ serviceId }) => serviceId === id)
      const facts = {
        state: updateStatus?.state ?? 'updating',
        deployedBy: deployedBy[spec.Name],
        secret: Secrets[0].SecretName,
        hasRollback: previous !== null && previous.spec.TaskTemplate.ContainerSpec.Image !== Image,
        monitorMs: Number(spec.UpdateConfig.Monitor) / 1e6,
        hasFailed: own.some(task => task.spec.ContainerSpec.Image === Image && task.status.error !== ''),
        hasFirstTasks: own.some(task => firstTaskIds.has(task.id) && task.desiredState === 'running'),
      }
      return [spec.Name, facts]
    })
    const nodes = Object.values(stored.nodes).map(node => {
      const name = nameOfNode(node)
      const isEmpty = !tasks.some(({ nodeId, status }) => nodeId === node.id && status.state === 'running')
      const { availability, labels } = node.spec
      const isOpen = availability === 'active' && node.status.state !== 'down'
      return [
        name,
        { availability, lock: labels[LOCK]?.split(' ')[0], setBy: setBy[name], wanted: wanted[name], isEmpty, isOpen },
      ]
    })
    return { services: Object.fromEntries(services), nodes: Object.fromEntries(nodes), tasks, now: world.now }
  }

  /** `operator` has `name`, the texts of its `confirmations`, and the nodes that it has `takenOver`. */
  function watch(operator) {
    let seen = readWorld()
    let hasReadSinceRequest = true
    /** The tasks that worked on the nodes of its drains. */
    const drainedTasks = []
    /** The last drain of a sequence, with the world at the reading before it. `null` during the first drain. */
    let laterDrain = null
    let drainCount = 0
    let newVersion = 'cert_v2'

    function judgeServiceUpdate({ kind, name, changes }) {
      const { state, hasFailed, hasRollback, secret, ...service } = seen.services[name]
      // With the new version in place, a rotation only waits.
      if (kind === 'replace-versions' && secret === changes[0].to) return
      const isNamed = new RegExp(`(running|paused) (update|rollback) of ${name}|${name}.* already fail`)
      if (service.deployedBy === 'pipeline' && !isNamed.test(operator.confirmations.at(-1) ?? '')) {
        assert.ok(!UNFINISHED.includes(state), `${kind} ${name} was sent into an update that is ${state}`)
        assert.ok(!hasFailed || operator.hasConfirmedSinceDeploy, `${kind} ${name} has spread a deploy that fails`)
      }
      const isNewDeploy = service.deployedBy === 'pipeline' && !operator.hasConfirmedSinceDeploy
      assert.ok(!isNewDeploy || !hasRollback, `${kind} ${name} has overwritten the previous spec of a new deploy`)
      if (kind === 'replace-versions' && operator.hasUndone)
        assert.equal(
          rotatedBy[name],
          operator.name,
          `${operator.name} has undone the rotation of ${name} by another person`,
        )
      if (kind === 'replace-versions') rotatedBy[name] = operator.name
      deployedBy[name] = operator.name
    }

    function judgeNodeUpdate({ kind, name, labels }) {
      const { lock, availability, ...node } = seen.nodes[name]
      const mayChange = lock === undefined || lock === operator.name || operator.takenOver.includes(name)
      assert.ok(mayChange, `${operator.name} has sent ${kind} ${name}, which ${lock} has locked`)
      // A maintenance that begins during a graceful drain finds the node paused or drained.
      if (lock === undefined && labels?.set[LOCK] !== undefined && node.setBy !== operator.name)
        wanted[name] = availability
      const next = kind === 'activate' ? 'active' : kind
      if (next === availability) return
      assert.ok(node.setBy !== 'colleague', `${kind} ${name} has overruled the colleague`)
      setBy[name] = operator.name
    }

    /** A maintenance asks its user after each node, so only the drains of a sequence count. */
    function judgeDrain({ nodeId, name }) {
      const listSlot = ({ serviceId, slot }) =>
        seen.tasks.filter(task => task.serviceId === serviceId && task.slot === slot)
      for (const drained of drainedTasks) {
        const [moved] = listSlot(drained)
          .filter(({ createdAt }) => createdAt > drained.createdAt)
          .toSorted((one, other) => one.createdAt - other.createdAt)
        const { state, at } = moved?.status ?? {}
        const { monitorMs } = seen.services[drained.serviceName]
        const where = `${drained.serviceName}.${drained.slot}`
        assert.ok(
          state !== 'failed' || at - moved.createdAt > monitorMs,
          `${name} is drained after ${where} has failed`,
        )
        // Readings are a second apart, so a start is known only to the second.
        assert.ok(
          state !== 'running' || seen.now - at >= monitorMs - 1000,
          `${name} is drained while ${where} is still monitored`,
        )
      }
      const hasWorked = task =>
        task.status.state === 'running' &&
        task.desiredState === 'running' &&
        seen.now - task.status.at > 5000 &&
        listSlot(task).every(({ status }) => status.error === '')
      drainedTasks.push(...seen.tasks.filter(task => task.nodeId === nodeId && hasWorked(task)))
    }

    /** Swarm shows the loss of a node late, and a colleague may drain one after the request. */
    function judgeRoom({ name, before }) {
      const hasLostOtherNode = Object.entries(before.nodes).some(
        ([other, { isOpen }]) => other !== name && isOpen && !seen.nodes[other].isOpen,
      )
      if (hasLostOtherNode) return
      for (const service of Object.keys(seen.services)) {
        const listLive = ({ tasks }) =>
          tasks.filter(task => task.serviceName === service && task.desiredState === 'running')
        const hasWorked = listLive(before).some(({ status }) => status.state === 'running')
        const live = listLive(seen)
        const isDown = live.length > 0 && live.every(({ status }) => status.error.startsWith('no suitable node'))
        const wasAnnounced = new RegExp(`^${service} (stays|may stay) down`, 'm').test(operator.announcement)
        assert.ok(!hasWorked || !isDown || wasAnnounced, `The drain of ${name} has left ${service} down`)
      }
    }

    function judgeSequenceResult(text) {
      const services = Object.entries(seen.services)
      const [, clauses = ''] = /: done in [^;]*(.*)/.exec(text) ?? []
      const listNamed = words => clauses.split('; ').find(clause => clause.includes(words)) ?? ''
      const [, node] = /drain (\w+) gracefully/.exec(text) ?? []
      if (text.startsWith('force'))
        for (const [name, one] of services) assert.ok(!one.hasFirstTasks, `${name}: ${text}`)
      if (text.startsWith('rotate'))
        for (const [name, { secret }] of services)
          assert.equal(listNamed('old version').includes(name), secret < newVersion, `${name} has ${secret}: ${text}`)
      if (text.startsWith('undo the rotation'))
        for (const [name, { secret }] of services)
          assert.ok(secret !== newVersion || listNamed('new version').includes(name), `${name}: ${text}`)
      if (text.startsWith('undo drain')) assert.equal(seen.nodes[node].availability, 'active', text)
      if (text.startsWith('drain') && node !== undefined) {
        assert.ok(seen.nodes[node].availability === 'drain' && seen.nodes[node].isEmpty, text)
        if (seen.nodes[node].lock === undefined) wanted[node] = 'drain'
      }
    }

    return {
      onReading() {
        seen = readWorld()
        hasReadSinceRequest = true
        if (laterDrain !== null) judgeRoom(laterDrain)
      },
      onRequest(operation, lost) {
        assert.ok(
          hasReadSinceRequest,
          `${operation.kind} ${operation.name} was decided on a reading from before a request`,
        )
        hasReadSinceRequest = false
        if (operation.kind === 'create-secret') newVersion = operation.name
        if ('serviceId' in operation) judgeServiceUpdate(operation)
        if ('nodeId' in operation) judgeNodeUpdate(operation)
        if (operation.kind !== 'drain' || !operator.drainsSeveral) return
        judgeDrain(operation)
        drainCount += 1
        if (drainCount > 1) laterDrain = { name: operation.name, before: seen }
        if (lost !== 'request') wanted[operation.name] = 'drain'
      },
      /** `text`: of a new entry in the journal. */
      onReport(text) {
        const [, node, outcome] = /^maintenance of (\w+) (finished|skipped)/.exec(text) ?? []
        const isDone = text.includes(': done in ')
        if (isDone || node !== undefined) assert.ok(hasReadSinceRequest, `reported before a new reading: ${text}`)
        if (isDone) judgeSequenceResult(text)
        if (node === undefined) return
        const { lock, availability, ...facts } = seen.nodes[node]
        assert.notEqual(lock, operator.name, text)
        if (lock === undefined && outcome === 'finished') assert.equal(availability, facts.wanted, text)
      },
    }
  }

  return {
    watch,
    readWorld,
    onDeploy(name) {
      deployedBy[name] = 'pipeline'
    },
    /** Call it before the change. */
    onColleague(name, availability) {
      if (readWorld().nodes[name].availability === availability) return
      setBy[name] = 'colleague'
      wanted[name] = availability
    },
    judgeQuorum() {
      const managers = Object.values(stored.nodes).filter(({ spec }) => spec.role === 'manager')
      const off = managers.map(nameOfNode).filter(name => world.machines[name].power !== 'on')
      assert.ok(2 * off.length < managers.length, `${off.join(' and ')} are off together`)
    },
    /** After all maintenances and sequences have ended. */
    judgeNodesAtEnd() {
      for (const [name, node] of Object.entries(readWorld().nodes))
        assert.deepEqual([name, node.availability, node.lock], [name, node.wanted, undefined])
    },
  }
}
