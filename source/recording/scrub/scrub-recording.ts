import { lazy } from '../../basics/memoize.ts'
import { buildCluster } from '../../swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../swarm/snapshot/snapshot.ts'
import { readRootCertificates } from '../../swarm/snapshot/swarm-settings.ts'
import type { HeaderLine, ReadingFacts, RecordedLine, RecordedState } from '../line.ts'
import { createNameReplacer } from './names.ts'
import { createEntryScrubber } from './scrub-entry.ts'
import { createStateScrubber } from './scrub-state.ts'
import { createTextScrubber } from './scrub-text.ts'
import { ScrubbedSwarm } from './scrubbed-swarm.ts'

/** Scrubs the next line of a recording. */
export type RecordingScrubber = (line: RecordedLine) => RecordedLine

/**
 * Replaces everything in a recording that could identify a swarm or its users. Equal values stay equal, and two copies
 * of a recording are the same.
 *
 * Names become numbers in order of appearance. So a copy can't be used to find out a name, or to check a guess.
 * `createRoot`: returns a root certificate, as PEM, that expires at this time in milliseconds since 1970.
 */
export function createRecordingScrubber(createRoot: (at: number) => string): RecordingScrubber {
  const names = createNameReplacer()
  const replaceCertificates = memoizeWithoutLimit((pem: string) => replaceRoots(pem, createRoot))
  const replacers = { names, replaceSentences: createTextScrubber(names), replaceCertificates }
  const stateScrubber = createStateScrubber(replacers)
  const entryScrubber = createEntryScrubber(replacers)
  let swarm: ScrubbedSwarm | null = null

  return line => {
    switch (line.kind) {
      case 'header':
        return scrubHeader(line)
      case 'full':
        return { kind: 'full', at: line.at, state: scrubState(line.state), reading: scrubFacts(line.reading) }
      case 'difference': {
        const reading = line.reading === null ? null : scrubFacts(line.reading)
        return { kind: 'difference', at: line.at, patch: swarm?.scrubPatch(line.patch) ?? {}, reading }
      }
      case 'link':
        return {
          kind: 'link',
          at: line.at,
          link: entryScrubber.scrubLink(line.link),
          host: names.replaceHost(line.host),
        }
      case 'node': {
        const { usage, nodeId } = line
        const tasks = Object.entries(usage?.tasks ?? {}).map(([id, used]) => [names.ids.replace('task', id), used])
        const scrubbed = usage !== undefined && { usage: { ...usage, tasks: Object.fromEntries(tasks) } }
        return { ...line, nodeId: names.ids.replace('node', nodeId), ...scrubbed }
      }
      case 'told': {
        const cluster = lazy(buildScrubbedCluster)
        return {
          kind: 'told',
          at: line.at,
          entries: line.entries.map(entry => entryScrubber.scrubEntry(entry, cluster)),
        }
      }
    }
  }

  function scrubHeader(line: HeaderLine): HeaderLine {
    const { format, at, begunAt, intervalMs, tool, clusterId, source } = line
    return {
      kind: 'header',
      format,
      at,
      begunAt,
      intervalMs,
      tool: /^\d{1,4}(?:\.\d{1,4}){0,2}/.exec(tool)?.[0] ?? '',
      clusterId: names.ids.replace('clus', clusterId),
      source: { kind: source.kind, name: 'scrubbed' },
      isScrubbed: true,
    }
  }

  function scrubFacts({ roundTripMs, host, pace, running, desired, short, loads }: ReadingFacts): ReadingFacts {
    return {
      ...{ roundTripMs, host: names.replaceHost(host), pace, running, desired, short },
      ...(loads && { loads: loads.map(load => ({ ...load, service: names.replaceName('service', load.service) })) }),
    }
  }

  function scrubState(state: RecordedState): RecordedState {
    const copy = stateScrubber.scrubState(state)
    swarm = new ScrubbedSwarm(stateScrubber, state, copy)
    return copy
  }

  /** For formatting commands, which only contain the names of nodes and services. */
  function buildScrubbedCluster() {
    const { copiedNodes: nodes = [], copiedServices: services = [] } = swarm ?? {}
    return buildCluster(readSnapshot({ info: {}, version: {}, nodes, services, tasks: [] } as never))
  }
}

function replaceRoots(pem: string, createRoot: (at: number) => string): string {
  return readRootCertificates(pem)
    .map(root => (root === null ? UNREADABLE : createRoot(root.validUntil)))
    .join('')
}

/** The replacement for certificates that can't be parsed. This one can't be parsed either. */
const UNREADABLE = '-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n'

/** All nodes of a swarm have the same certificate, and creating one takes a while. */
function memoizeWithoutLimit(compute: (text: string) => string): (text: string) => string {
  const results = new Map<string, string>()
  return text => results.getOrInsertComputed(text, compute)
}
