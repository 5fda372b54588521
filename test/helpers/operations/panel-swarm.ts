import { serviceSpec, simulatedSwarm } from '../simulated-swarm.ts'

export const ON_MANAGER = ['node.role==manager']

/** A service of the stack `shop` that uses its node: a volume, a path, a port in host mode, or the Docker socket. */
export function boundSpec(name, { hasVolume = false, path = '', port = 0, hasSocket = false, ...options } = {}) {
  const spec = serviceSpec(name, { image: `shop/${name}:1`, ...options })
  spec.Labels['com.docker.stack.namespace'] = 'shop'
  spec.TaskTemplate.ContainerSpec.Mounts = [
    hasVolume && { Type: 'volume', Source: `${name}-data`, Target: '/data' },
    path && { Type: 'bind', Source: path, Target: path },
    hasSocket && { Type: 'bind', Source: '/var/run/docker.sock', Target: '/var/run/docker.sock' },
  ].filter(Boolean)
  if (port > 0)
    spec.EndpointSpec.Ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: port, PublishMode: 'host' }]
  return spec
}

/** A panel keeps its own services on the only manager by their role. */
export const PANEL_SERVICES = {
  db: { hasVolume: true, constraints: ON_MANAGER },
  panel: { hasVolume: true, hasSocket: true, port: 3000, constraints: ON_MANAGER },
  proxy: { port: 443, constraints: ON_MANAGER },
  web: { replicas: 2, update: { Parallelism: 1, Order: 'start-first' } },
}

/** The services start on node1, because the other nodes are paused meanwhile. */
export function panelSwarm(services: object = PANEL_SERVICES, options = {}) {
  const swarm = simulatedSwarm({ managers: 1, ...options })
  const others = Object.keys(swarm.simulator.world.machines).slice(1)
  for (const name of others) swarm.changeNode(name, { Availability: 'pause' })
  for (const [name, settings] of Object.entries(services)) swarm.create(boundSpec(name, settings))
  swarm.pass(60_000)
  for (const name of others) swarm.changeNode(name, { Availability: 'active' })
  swarm.pass(600_000)
  return swarm
}
