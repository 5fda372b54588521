import { formatDockerDuration } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import { wrapCommand } from '../../../basics/shell-command.ts'
import { formatCount } from '../../../basics/text.ts'
import { findJoinAddress, formatJoinCommand } from '../../../operations/membership/membership-change.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { maskSetting } from '../../../swarm/masking/masking.ts'
import { type RootCertificate, readSwarmSettings, type SwarmSettings } from '../../../swarm/snapshot/swarm-settings.ts'
import { swarmNow } from '../../state/clock.ts'
import { keyHint } from '../../state/key-hints.ts'
import { findResource } from '../../state/resource.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { TerminalSize } from '../../state/terminal-size.ts'
import { commandLine, type Fact, type Piece, piece } from '../fact.ts'
import { isRevealed, objectOf } from '../inspect/inspected-document.ts'

/** The page about the swarm's settings and the commands to join it. Empty before the settings were read. */
export function swarmFacts(state: State): readonly Fact[] {
  const object = objectOf(findResource(state, { kind: 'swarm' }))
  const settings = object === null ? null : settingsOf(object)
  const cluster = state.swarm.reading?.cluster
  if (settings === null || cluster === undefined) return []
  const now = swarmNow(state)
  return [
    ...identityFacts(settings, now),
    ...managerFacts(cluster),
    ...certificateFacts(settings, now),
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

const fact = (id: string, label: string, ...pieces: readonly Piece[]): Fact => ({ id, label, pieces })

const heading = (text: string): Fact => fact(`heading ${text}`, '', piece(text, 'heading'))

/** These settings are always positive. 0 means that the engine did not report the value. */
const knownPieces = (setting: number, ...pieces: readonly Piece[]): readonly Piece[] =>
  setting > 0 ? pieces : [piece('unknown', 'quiet')]

function identityFacts({ id, createdAt, updatedAt, labels }: SwarmSettings, now: number): readonly Fact[] {
  const entries = Object.entries(labels)
  return [
    heading('Swarm'),
    fact('id', 'ID', piece(id)),
    fact('created', 'created', ...datePieces(createdAt, now)),
    fact('updated', 'last change', ...datePieces(updatedAt, now)),
    ...entries.map(([name, value], index) =>
      fact(
        `label ${name}`,
        index === 0 ? 'labels' : '',
        piece(value === '' ? name : `${name}=${maskSetting(name, value)}`),
      ),
    ),
  ]
}

const datePieces = (at: number, now: number): readonly Piece[] =>
  at === 0
    ? [piece('unknown', 'quiet')]
    : [piece(formatDate(at)), piece(`, ${formatDockerDuration(now - at)} ago`, 'quiet')]

const formatDate = (at: number): string => new Date(at).toISOString().slice(0, 10)

function managerFacts(cluster: Cluster): readonly Fact[] {
  const { members, reachable, majority, toleratedLosses, hasQuorum } = cluster.quorum
  const quorumText = `${reachable} of ${formatCount(members.length, 'manager')} · majority ${majority} · can lose ${Math.max(0, toleratedLosses)}`
  const connectedNode = cluster.nodeById.get(cluster.snapshot.self.nodeId)
  return [
    heading('Managers'),
    fact('quorum', 'quorum', piece(quorumText, hasQuorum ? (toleratedLosses > 0 ? 'good' : 'warning') : 'danger')),
    ...members.map(({ nodeId, name, address, isLeader, isReachable }) => ({
      ...fact(
        `manager ${nodeId}`,
        name,
        piece(address),
        isReachable
          ? piece(isLeader ? '  leader' : '  reachable', isLeader ? 'strong' : 'quiet')
          : piece('  unreachable', 'danger'),
      ),
      opens: screenOf({ kind: 'node', id: nodeId }),
      copies: address,
    })),
    ...(connectedNode === undefined ? [] : [connectedNodeFact(connectedNode)]),
  ]
}

const connectedNodeFact = ({ name, node }: ClusterNode): Fact => ({
  ...fact('self', 'connected to', piece(name), piece(`  ${node.address}`, 'quiet')),
  opens: screenOf({ kind: 'node', id: node.id }),
  copies: name,
})

function certificateFacts({ certificates }: SwarmSettings, now: number): readonly Fact[] {
  const { roots, nodeValidityMs, external, isRotating } = certificates
  return [
    heading('Certificates'),
    ...roots.map((root, index) =>
      fact(`root ${index}`, index === 0 ? 'root CA' : '', ...rootCertificatePieces(root, now)),
    ),
    ...(roots.length === 0 ? [fact('root 0', 'root CA', piece('unknown', 'quiet'))] : []),
    ...(isRotating
      ? [fact('rotation', 'rotation', piece('running: nodes are moving to a new root CA', 'warning'))]
      : []),
    fact(
      'validity',
      'node certificates',
      ...knownPieces(
        nodeValidityMs,
        piece(`valid for ${formatDays(nodeValidityMs)}`),
        piece(`, renewed automatically after ${formatRenewalAge(nodeValidityMs)}`, 'quiet'),
      ),
    ),
    ...external.map((url, index) => fact(`external ${index}`, index === 0 ? 'external CA' : '', piece(url))),
  ]
}

function rootCertificatePieces(root: RootCertificate, now: number): readonly Piece[] {
  if (root === null) return [piece("can't be read: unknown kind of certificate", 'warning')]
  const remainingMs = root.validUntil - now
  const date = formatDate(root.validUntil)
  if (remainingMs < 0) return [piece(`${root.subject}  expired on ${date}`, 'danger')]
  const weight = remainingMs < ROOT_DANGER_MS ? 'danger' : remainingMs < ROOT_WARNING_MS ? 'warning' : 'plain'
  const text =
    weight === 'plain'
      ? `valid until ${date}, ${formatDays(remainingMs)} left`
      : `${formatDays(remainingMs)} left: docker swarm ca --rotate renews it (valid until ${date})`
  return [piece(`${root.subject}  ${text}`, weight)]
}

const DAY_MS = 86_400_000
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
        ? [piece('on', 'strong'), piece(': a restarted manager waits for docker swarm unlock', 'quiet')]
        : [piece('off'), piece(': managers restart without a key', 'quiet')]),
    ),
    fact(
      'election',
      'election',
      ...knownPieces(
        electionTick,
        piece(`after ${electionTick} s without a heartbeat`),
        piece(` (one every ${heartbeatTick} s)`, 'quiet'),
      ),
    ),
    fact(
      'snapshots',
      'snapshots',
      ...knownPieces(
        snapshotInterval,
        piece(`every ${snapshotInterval} log entries`),
        piece(`, ${entriesForSlowFollowers} kept for slow followers, ${keptSnapshots} old snapshots kept`, 'quiet'),
      ),
    ),
    fact('heartbeat', 'node heartbeat', ...knownPieces(heartbeatMs, piece(`every ${heartbeatMs / 1000} s`))),
    fact('history', 'history', piece(`${formatCount(historyLimit, 'task')} kept per slot`)),
  ]
}

/** Source: moby/swarmkit manager/allocator/networkallocator; docker swarm init --help */
function networkFacts({ addressPools, subnetSize, dataPathPort }: SwarmSettings): readonly Fact[] {
  const pools = addressPools.length === 0 ? ['10.0.0.0/8'] : addressPools
  return [
    heading('Networks'),
    fact(
      'pools',
      'address pools',
      piece(pools.join(' ')),
      piece(addressPools.length === 0 ? ' (default)' : '', 'quiet'),
    ),
    fact('subnets', 'subnet size', piece(`/${subnetSize || 24} per network`)),
    fact('port', 'data path port', piece(`${dataPathPort || 4789}/udp`)),
  ]
}

const UNRECORDED_JOIN_FACTS: readonly Fact[] = [
  heading('Join commands'),
  fact('hint', '', piece('tokens are not recorded', 'quiet')),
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
    return fact('hint', '', piece(`Anyone with a token can join${hide}`, 'warning'))
  }
  const keys = [
    keyHint(state, 'reveal-tokens', key => `${key} show tokens`),
    keyHint(state, 'copy', key => `${key} copy a command`),
  ]
  return fact('hint', '', piece(keys.filter(Boolean).join('  '), 'quiet'))
}

/**
 * A command with its token is wider than most screens, so it takes several lines. Each line copies the whole command.
 */
function joinFact(role: 'worker' | 'manager', token: string, address: string, columns: number | null): readonly Fact[] {
  const label = `as a ${role}`
  if (token === '') return [fact(`join ${role}`, label, piece('token unknown', 'quiet'))]
  const command = formatJoinCommand(columns === null ? { maskedAfter: '' } : token, address)
  if (columns === null) return [{ id: `join ${role} 0`, label, ...commandLine('', command) }]
  const lines = wrapCommand(command, { width: columns, cellsOf: text => text.length, breaksWords: true })
  return lines.map((text, index) => ({
    ...fact(`join ${role} ${index}`, index === 0 ? label : '', piece(text)),
    copies: command,
  }))
}

/** Without the border, the pointer and the labels. */
const joinCommandColumns = ({ columns }: TerminalSize): number => Math.max(24, columns - 28)
