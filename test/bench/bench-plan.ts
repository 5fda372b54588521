import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Report, World } from './figures.ts'
import { measureCommand } from './measure-command.ts'
import { pause } from './processes.ts'
import { startSimulation } from './simulation.ts'

/** `stackServices`: how many of the services belong to the stack that is deployed again. */
const SIZES: readonly { readonly world: World; readonly stackServices: number; readonly limitMs: number }[] = [
  { world: { nodes: 5, services: 10, tasks: 50 }, stackServices: 6, limitMs: 2_000 },
  { world: { nodes: 1_000, services: 500, tasks: 10_000 }, stackServices: 50, limitMs: 5_000 },
]
const MAX_MEMORY_MB = 600

/** Times `swarmtop plan` from its start to its exit, with the docker CLI, against a simulator in another process. */
export async function benchPlan(report: Report): Promise<void> {
  for (const { world, stackServices, limitMs } of SIZES) {
    const replicas = world.tasks / world.services
    const services = world.services - stackServices
    const simulation = await startSimulation({ ...world, services, tasks: services * replicas })
    const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
    const host = `unix://${simulation.socket}`
    const deploy = (tag: string) => ['stack', 'deploy', '-c', writeStack(folder, stackServices, replicas, tag), 'shop']
    try {
      await deployAndWait(host, deploy('1'), replicas)
      const status = measureCommand(['status', '--host', host])
      const commands = {
        'the same stack again': deploy('1'),
        [`new images for ${stackServices} services`]: deploy('2'),
        'a drain': ['node', 'update', '--availability', 'drain', 'w1'],
        'an update that never settles': ['service', 'update', '--reserve-memory', '999G', 'svc0001'],
      }
      for (const [what, words] of Object.entries(commands)) {
        const { ms, memoryMb } = measureCommand(['plan', '--host', host, '--', 'docker', ...words])
        const ratio = { times: ms / status.ms, of: 'swarmtop status' }
        report({ what: `the plan of ${what}`, world, value: ms, unit: 'ms', ratio, bar: { atMost: limitMs } })
        report({ what: `memory for ${what}`, world, value: memoryMb, unit: 'MB', bar: { atMost: MAX_MEMORY_MB } })
      }
    } finally {
      simulation.end()
      rmSync(folder, { recursive: true })
    }
  }
}

function writeStack(folder: string, count: number, replicas: number, tag: string): string {
  const file = join(folder, `${tag}.yml`)
  const services = Array.from({ length: count }, (_, index) => [
    `app${index}`,
    { image: `registry.local/app${index}:${tag}`, networks: [`net${index % 10}`], deploy: { replicas } },
  ])
  const networks = Array.from({ length: 10 }, (_, index) => [`net${index}`, {}])
  const stack = { version: '3.8', services: Object.fromEntries(services), networks: Object.fromEntries(networks) }
  writeFileSync(file, JSON.stringify(stack))
  return file
}

async function deployAndWait(host: string, words: readonly string[], replicas: number): Promise<void> {
  const docker = (...rest: readonly string[]) =>
    execFileSync('docker', ['--host', host, ...rest], { encoding: 'utf8', stdio: 'pipe' })
  docker(...words)
  const listReplicas = () => docker('stack', 'services', '--format', '{{.Replicas}}', 'shop').trim().split('\n')
  while (listReplicas().some(text => text !== `${replicas}/${replicas}`)) await pause(500)
}
