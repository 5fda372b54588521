import type { Operation } from '../../../source/operations/operation.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'

/**
 * Converts a docker command to operations, one for each object that it names. Returns `null` if it matches none of
 * swarmtop's operations. Quotes are not supported.
 */
export function readDockerCommand(command: string, cluster: Cluster): readonly Operation[] | null {
  const parts = command.split(' && ').map(part => readPart(part, cluster))
  return parts.some(operations => operations === null) ? null : parts.flatMap(operations => operations ?? [])
}

function readPart(command: string, cluster: Cluster): readonly Operation[] | null {
  const [, verb = '', , words = ''] = /^docker ((node|service) [a-z]+) ?(.*)$/.exec(command) ?? []
  const names = words.split(' ').filter(word => word !== '')
  const target = names.at(-1) ?? ''
  const onNode = (word: string) => {
    const found =
      cluster.nodes.find(({ node }) => node.id === word) ?? cluster.nodes.find(({ node }) => node.hostname === word)
    return { nodeId: found?.node.id ?? '', name: word }
  }
  const onService = (word: string) => {
    const found = cluster.services.find(({ service }) => service.name === word || service.id === word)
    return { serviceId: found?.service.id ?? '', name: word }
  }
  switch (verb) {
    case 'node promote':
      return names.map(name => ({ kind: 'promote', ...onNode(name) }))
    case 'node demote':
      return names.map(name => ({ kind: 'demote', ...onNode(name) }))
    case 'node rm':
      return [{ kind: 'remove-node', ...onNode(target), isForced: names.includes('--force') }]
    case 'node update': {
      if (names[0] === '--label-add') {
        const [name = '', value = ''] = (names[1] ?? '').split('=')
        return [{ kind: 'label-node', ...onNode(target), set: { [name]: value }, unset: [] }]
      }
      const kind = ({ drain: 'drain', active: 'activate', pause: 'pause' } as const)[names[1] ?? '']
      return kind === undefined || names[0] !== '--availability' ? null : [{ kind, ...onNode(target) }]
    }
    case 'service scale': {
      const [name = '', replicas] = target.split('=')
      return [{ kind: 'scale', ...onService(name), replicas: Number(replicas) }]
    }
    case 'service rollback':
      return [{ kind: 'roll-back', ...onService(target) }]
    case 'service update': {
      if (names.length === 1) return [{ kind: 'resume-update', ...onService(target) }]
      if (names[0] === '--force') return [{ kind: 'force-update', ...onService(target) }]
      const image = names[names.indexOf('--image') + 1] ?? ''
      return names.includes('--image') && !names.includes('--update-order') && !names.includes('--constraint-add')
        ? [{ kind: 'change-image', ...onService(target), image }]
        : null
    }
    default:
      return null
  }
}
