import { hash } from 'node:crypto'
import { dirname, join } from 'node:path'
import { atEnd, type TestScope } from '../helpers/process/at-end.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { groupMembers, readProcessName } from '../real-engines/lab/control-group.ts'
import { describeEngine } from '../real-engines/lab/engine.ts'
import { startLab } from '../real-engines/lab/lab.ts'
import type { World } from './figures.ts'
import { countRunning } from './real-swarm.ts'
import { serviceNames, startSimulation } from './simulation.ts'

/** `socket`: of the leader. `enginePid`: its process. */
export type SshSwarm = {
  readonly world: World
  readonly socket: string
  readonly socketOf: (hostname: string) => string
  readonly enginePid: number
}

/** The manager runs no tasks, so that its engine is almost idle. */
export async function startRealSwarm(scope: TestScope, world: World): Promise<SshSwarm> {
  console.error(describeEngine())
  const lab = await startLab({ engines: world.nodes })
  atEnd(scope, lab.down)
  await lab.loadImages()
  await lab.formSwarm({ managers: 1 })
  for (const name of serviceNames(world)) {
    const { env, labels, restart } = settingsOf(name)
    const options = [
      ...['--detach', '--no-resolve-image', '--name', name, '--replicas', String(world.tasks / world.services)],
      ...['--constraint', 'node.role==worker', '--network', 'host', '--restart-condition', restart.condition],
      ...env.flatMap(variable => ['--env', variable]),
      ...Object.entries(labels).flatMap(label => ['--label', label.join('=')]),
    ]
    await lab.docker('node1', 'service', 'create', ...options, 'swarmtop-lab:1', 'sleep', '1000000')
  }
  const isFull = async () => (await countRunning(lab)) === world.tasks
  await waitFor(`${world.tasks} running tasks`, isFull, { limitMs: 300_000 })
  const enginePid = groupMembers(lab.machines[0]?.group ?? '').find(pid => readProcessName(pid) === 'dockerd') ?? 0
  return { world, socket: lab.socket('node1'), socketOf: lab.socket, enginePid }
}

export async function startSimulatedSwarm(scope: TestScope, world: World): Promise<SshSwarm> {
  const { socket, pid, end } = await startSimulation(world, [], settingsOf)
  atEnd(scope, end)
  return { world, socket, socketOf: hostname => join(dirname(socket), `${hostname}.sock`), enginePid: pid }
}

/** Variables and labels as in production, with values that do not compress. A third restart only after a failure. */
function settingsOf(name: string) {
  const token = (purpose: string) => hash('sha1', `${name} ${purpose}`)
  return {
    env: [
      'NODE_ENV=production',
      'LOG_LEVEL=info',
      `OTEL_SERVICE_NAME=${name}`,
      'OTEL_EXPORTER_OTLP_ENDPOINT=http://collector.monitoring:4317',
      `DATABASE_URL=postgres://${name}:${token('database')}@db.example.com:5432/${name}`,
      `SENTRY_DSN=https://${token('sentry')}@errors.example.com/7`,
      `GIT_COMMIT=${token('commit')}`,
    ],
    labels: {
      'traefik.enable': 'true',
      [`traefik.http.routers.${name}.rule`]: `Host(\`${name}.example.com\`)`,
      [`traefik.http.services.${name}.loadbalancer.server.port`]: '8080',
    },
    restart: { condition: Number(name.replace(/\D/g, '')) % 3 === 0 ? 'on-failure' : 'any' },
  }
}
