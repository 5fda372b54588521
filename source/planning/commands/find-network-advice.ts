/* Advice about clients that reach a service although its author does not expect them. */

import { formatList } from '../../basics/name-lists.ts'
import { sortUnique } from '../../basics/text.ts'
import type { PlanAdvice } from '../../operations/commands/command-plan.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import { findSharedNames } from '../../swarm/cluster/data/shared-names.ts'
import { type IgnoredAddress, listOutputLines, readIgnoredAddress } from '../../swarm/masking/docker-output.ts'
import type { Port, Service } from '../../swarm/snapshot/service.ts'
import { readStoredService } from '../service-kinds.ts'

/** `sentIds`: the objects that the command has sent. `output`: of the command. `swarm`: the copy after the command. */
export function findNetworkAdvice(sentIds: ReadonlySet<string>, output: string, swarm: Swarm): readonly PlanAdvice[] {
  const services = Object.values(swarm.services).map(readStoredService)
  const sent = services.filter(({ id }) => sentIds.has(id))
  return [...explainIgnoredAddresses(sent, output), ...explainSharedNames(sent, services, swarm)]
}

/** The address of a port never reaches the spec, so only the output of the docker CLI shows it. */
function explainIgnoredAddresses(sent: readonly Service[], output: string): readonly PlanAdvice[] {
  const ignored = listOutputLines(output).flatMap(line => readIgnoredAddress(line) ?? [])
  const found = ignored.flatMap(port =>
    sent.filter(({ ports }) => ports.some(one => isSamePort(one, port))).map(({ name }) => ({ name, ...port })),
  )
  if (found.length === 0) return []
  const ports = sortUnique(found.map(({ published, target }) => published || String(target)))
  const opening = ports.length === 1 ? `port ${ports[0]} opens` : `ports ${formatList(ports)} open`
  const text = `${opening} on every address: Swarm ignores ${formatList(sortUnique(found.map(({ address }) => address)))}`
  return [{ kind: 'ignored-address', services: sortUnique(found.map(({ name }) => name)), details: ports, text }]
}

/** Of a range, the first port is enough to find the service. */
const isSamePort = (port: Port, { published, target, protocol }: IgnoredAddress): boolean =>
  port.target === target && port.protocol === protocol && port.published === (Number.parseInt(published, 10) || 0)

function explainSharedNames(sent: readonly Service[], all: readonly Service[], swarm: Swarm): readonly PlanAdvice[] {
  const isSent = (service: Service): boolean => sent.includes(service)
  const shared = findSharedNames(all).filter(({ services }) => services.some(isSent))
  if (shared.length === 0) return []
  const listServices = (areSent: boolean): readonly string[] =>
    sortUnique(
      shared.flatMap(({ services }) => services.filter(one => isSent(one) === areSent).map(({ name }) => name)),
    )
  const names = sortUnique(shared.map(({ name }) => name))
  const networks = sortUnique(shared.map(({ networkId }) => swarm.networks[networkId]?.name ?? networkId))
  const sharing = `shares the ${names.length === 1 ? 'name' : 'names'} ${formatList(names)}`
  const others = formatList(listServices(false)) || 'another stack'
  const text = `${sharing} with ${others} on ${formatList(networks)}: clients may reach the wrong database`
  return [{ kind: 'shared-name', services: listServices(true), details: names, text }]
}
