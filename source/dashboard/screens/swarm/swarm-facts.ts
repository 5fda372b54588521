import { formatDockerDuration } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { wrapCommand } from '../../../basics/shell-command.ts'
import { formatCount } from '../../../basics/text.ts'
import { DAY_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { findJoinAddress, formatJoinCommand } from '../../../operations/membership/membership-change.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { findUnrotatedNodes } from '../../../swarm/cluster/managers/root-rotation.ts'
import { maskSetting } from '../../../swarm/masking/mask-text.ts'
import { DEFAULT_DATA_PATH_PORT } from '../../../swarm/rules/overlay.ts'
import { type RootCertificate, readSwarmSettings, type SwarmSettings } from '../../../swarm/snapshot/swarm-settings.ts'
import { span } from '../../../text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { commandLine, type Fact, type FactPart, heading } from '../../components/facts/fact.ts'
import { swarmNow } from '../../state/clock.ts'
import { keyHint } from '../../state/key-hints.ts'
import { isQuorumOutdated } from '../../state/manager-states.ts'
import { findResource } from '../../state/resource.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { TerminalSize } from '../../state/terminal-size.ts'
import { isRevealed, objectOf } from '../inspect/inspected-document.ts'
import { describeRole } from '../nodes/manager-status.ts'

/** The page about the swarm's settings and the commands to join it. Without a leader, the last reading has the settings. */
export function swarmFacts(state: State): readonly Fact[] {
  const cluster = state.swarm.reading?.cluster
  const lastKnown = isQuorumOutdated(state) ? cluster?.snapshot.apiCluster : undefined
  const object = objectOf(findResource(state, { kind: 'swarm' })) ?? lastKnown
  const settings = object === undefined ? null : settingsOf(object)
  if (settings === null || cluster === undefined) return []
  const now = swarmNow(state)
  return [
    ...identityFacts(settings, now),
    ...managerFacts(state, cluster),
    ...certificateFacts(settings, cluster, now),
    ...raftFacts(settings),
    ...networkFacts(settings),
    ...(state.past === null
      ? [
          ...joinFacts(settings, cluster, isRevealed(state) ? joinCommandColumns(state.ui.size) : null),
          joinHintFact(state),
        ]
      : UNRECORDED_JOIN_FACTS),
  ]
}

const settingsOf = memoize(readSwarmSettings)

const fact = (id: string, label: string, ...parts: readonly FactPart[]): Fact => ({ id, label, parts })

/** These settings are always positive. 0 means that the engine did not report the value. */
const knownParts = (setting: number, ...parts: readonly FactPart[]): readonly FactPart[] =>
  setting > 0 ? parts : [span('unknown', QUIET)]

function identityFacts({ id, createdAt, updatedAt, labels }: SwarmSettings, now: number): readonly Fact[] {
  const entries = Object.entries(labels)
  return [
    fact('id', 'ID', span(id)),
    fact('created', 'created', ...dateParts(createdAt, now)),
    fact('updated', 'last change', ...dateParts(updatedAt, now)),
    ...entries.map(([name, value], index) =>
      fact(
        `label ${name}`,
        index === 0 ? 'labels' : '',
        span(value === '' ? name : `${name}=${maskSetting(name, value)}`),
      ),
    ),
  ]
}

const dateParts = (at: number, now: number): readonly FactPart[] =>
  at === 0 ? [span('unknown', QUIET)] : [span(formatDate(at)), span(`, ${formatAge(at, now)}`, QUIET)]

const formatDate = (at: number): string => new Date(at).toISOString().slice(0, 10)

function managerFacts(state: State, cluster: Cluster): readonly Fact[] {
  const { members, reachable, majority, toleratedLosses, hasQuorum } = cluster.quorum
  const quorumText = `${isQuorumOutdated(state) ? 'last known: ' : ''}${reachable} of ${formatCount(members.length, 'manager')} · majority ${majority} · can lose ${Math.max(0, toleratedLosses)}`
  const connectedNode = cluster.nodeById.get(cluster.snapshot.self.nodeId)
  return [
    heading('Managers'),
    fact('quorum', 'quorum', span(quorumText, hasQuorum ? (toleratedLosses > 0 ? GOOD : WARNING) : DANGER)),
    ...members.map(({ nodeId, name, address }) => ({
      ...fact(`manager ${nodeId}`, name, span(`${address}  `), ...describeRole(state, { id: nodeId, role: 'manager' })),
      opens: screenOf({ kind: 'node', id: nodeId }),
      copies: address,
    })),
    ...(connectedNode === undefined ? [] : [connectedNodeFact(connectedNode)]),
  ]
}

const connectedNodeFact = ({ name, node }: ClusterNode): Fact => ({
  ...fact('self', 'connected to', span(name), span(`  ${node.address}`, QUIET)),
  opens: screenOf({ kind: 'node', id: node.id }),
  copies: name,
})

function certificateFacts({ certificates }: SwarmSettings, cluster: Cluster, now: number): readonly Fact[] {
  const { roots, nodeValidityMs, external, isRotating } = certificates
  return [
    heading('Certificates'),
    ...roots.map((root, index) =>
      fact(`root ${index}`, index === 0 ? 'root CA' : '', ...rootCertificateParts(root, now)),
    ),
    ...(roots.length === 0 ? [fact('root 0', 'root CA', span('unknown', QUIET))] : []),
    ...(isRotating ? rotationFacts(cluster) : []),
    fact(
      'validity',
      'node certificates',
      ...knownParts(
        nodeValidityMs,
        span(`valid for ${formatDays(nodeValidityMs)}`),
        span(`, renewed automatically after ${formatRenewalAge(nodeValidityMs)}`, QUIET),
      ),
    ),
    ...external.map((url, index) => fact(`external ${index}`, index === 0 ? 'external CA' : '', span(url))),
  ]
}

function rotationFacts(cluster: Cluster): readonly Fact[] {
  const down = findUnrotatedNodes(cluster).filter(({ node }) => node.state === 'down')
  const [first] = down
  if (first === undefined)
    return [fact('rotation', 'rotation', span('running: nodes are moving to a new root CA', WARNING))]
  const [verb, them] = down.length === 1 ? ['is', 'it'] : ['are', 'them']
  const text = `waits for ${formatNames(down.map(({ name }) => name))}, which ${verb} down: start or remove ${them}`
  return [
    { ...fact('rotation', 'rotation', span(text, WARNING)), opens: screenOf({ kind: 'node', id: first.node.id }) },
  ]
}

function rootCertificateParts(root: RootCertificate, now: number): readonly FactPart[] {
  if (root === null) return [span("can't be read: unknown kind of certificate", WARNING)]
  const remainingMs = root.validUntil - now
  const date = formatDate(root.validUntil)
  if (remainingMs < 0) return [span(`${root.subject}  expired on ${date}`, DANGER)]
  const look = remainingMs < ROOT_DANGER_MS ? DANGER : remainingMs < ROOT_WARNING_MS ? WARNING : PLAIN
  const text =
    look === PLAIN
      ? `valid until ${date}, ${formatDays(remainingMs)} left`
      : `${formatDays(remainingMs)} left: docker swarm ca --rotate renews it (valid until ${date})`
  return [span(`${root.subject}  ${text}`, look)]
}

/**
 * Node certificates cannot outlast the root. With the default validity of 90 days, nodes renew them while at least a
 * fifth of that time is left.
 */
const ROOT_WARNING_MS = 180 * DAY_MS
const ROOT_DANGER_MS = 30 * DAY_MS

/**
 * Nodes renew after half to four fifths of the validity.
 * Source: moby/swarmkit ca/certificates.go (calculateRandomExpiry)
 */
function formatRenewalAge(validityMs: number): string {
  const wholeDays = Math.floor(validityMs / DAY_MS)
  return wholeDays < 10 ? 'half of that time' : `${Math.floor(wholeDays * 0.5)} to ${Math.floor(wholeDays * 0.8)}`
}

function formatDays(ms: number): string {
  const wholeDays = Math.floor(ms / DAY_MS)
  return wholeDays < 1 ? formatDockerDuration(ms) : formatCount(wholeDays, 'day')
}

/** A tick is one second. Source: moby/swarmkit manager/state/raft/raft.go (NewNode) */
function raftFacts({ raft, heartbeatMs, historyLimit, isAutolocked }: SwarmSettings): readonly Fact[] {
  const { electionTick, heartbeatTick, snapshotInterval, keptSnapshots, entriesForSlowFollowers } = raft
  return [
    heading('Raft and tasks'),
    fact(
      'autolock',
      'autolock',
      ...(isAutolocked
        ? [span('on', STRONG), span(': a restarted manager waits for docker swarm unlock', QUIET)]
        : [span('off'), span(': managers restart without a key', QUIET)]),
    ),
    fact(
      'election',
      'election',
      ...knownParts(
        electionTick,
        span(`after ${electionTick} s without a heartbeat`),
        span(` (one every ${heartbeatTick} s)`, QUIET),
      ),
    ),
    fact(
      'snapshots',
      'snapshots',
      ...knownParts(
        snapshotInterval,
        span(`every ${snapshotInterval} log entries`),
        span(`, ${entriesForSlowFollowers} kept for slow followers, ${keptSnapshots} old snapshots kept`, QUIET),
      ),
    ),
    fact('heartbeat', 'node heartbeat', ...knownParts(heartbeatMs, span(`every ${heartbeatMs / SECOND_MS} s`))),
    fact(
      'history',
      'history',
      span(`${historyLimit < 0 ? 'all tasks' : formatCount(historyLimit, 'task')} kept per slot`),
    ),
  ]
}

/** Source: moby/swarmkit manager/allocator/networkallocator; docker swarm init --help */
function networkFacts({ addressPools, subnetSize, dataPathPort }: SwarmSettings): readonly Fact[] {
  const pools = addressPools.length === 0 ? ['10.0.0.0/8'] : addressPools
  return [
    heading('Networks'),
    fact('pools', 'address pools', span(pools.join(' ')), span(addressPools.length === 0 ? ' (default)' : '', QUIET)),
    fact('subnets', 'subnet size', span(`/${subnetSize || 24} per network`)),
    fact('port', 'data path port', span(`${dataPathPort || DEFAULT_DATA_PATH_PORT}/udp`)),
  ]
}

const UNRECORDED_JOIN_FACTS: readonly Fact[] = [
  heading('Join commands'),
  fact('hint', '', span('tokens are not recorded', QUIET)),
]

/**
 * The same commands as `docker swarm join-token` prints, with the address of the connected manager. `columns`: the
 * width for a command with its token, `null` while tokens are hidden.
 */
function joinFacts({ tokens }: SwarmSettings, cluster: Cluster, columns: number | null): readonly Fact[] {
  const address = findJoinAddress(cluster)
  return [
    heading('Join commands'),
    ...joinFact('worker', tokens.worker, address, columns),
    ...joinFact('manager', tokens.manager, address, columns),
  ]
}

function joinHintFact(state: State): Fact {
  if (isRevealed(state)) {
    const hide = keyHint(state, 'reveal-tokens', key => `. ${key} hides the tokens.`)
    return fact('hint', '', span(`Anyone with a token can join${hide}`, WARNING))
  }
  const keys = [
    keyHint(state, 'reveal-tokens', key => `${key} show tokens`),
    keyHint(state, 'copy', key => `${key} copy a command`),
  ]
  return fact('hint', '', span(keys.filter(Boolean).join('  '), QUIET))
}

/**
 * A command with its token is wider than most screens, so it takes several lines. Each line copies the whole command.
 */
function joinFact(role: 'worker' | 'manager', token: string, address: string, columns: number | null): readonly Fact[] {
  const label = `as a ${role}`
  if (token === '') return [fact(`join ${role}`, label, span('token unknown', QUIET))]
  const command = formatJoinCommand(columns === null ? { maskedAfter: '' } : token, address)
  if (columns === null) return [{ id: `join ${role} 0`, label, ...commandLine('', command) }]
  const lines = wrapCommand(command, { width: columns, cellsOf: text => text.length, breaksWords: true })
  return lines.map((text, index) => ({
    ...fact(`join ${role} ${index}`, index === 0 ? label : '', span(text)),
    copies: command,
  }))
}

/** Without the border, the pointer and the labels. */
const joinCommandColumns = ({ columns }: TerminalSize): number => Math.max(24, columns - 28)
