import type { Operation } from '../../../source/operations/operation.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { STEADY_MS } from '../../../source/swarm/cluster/slots/stability.ts'
import { isAtRest } from '../compare-plans/at-rest.ts'
import { rehearseAndDo } from '../compare-plans/rehearse-and-do.ts'
import { engineOf, readNow, watchSwarm } from '../compare-plans/watch-swarm.ts'
import type { Lab } from '../lab/lab.ts'
import { MISSING_IMAGE } from '../lab/registry.ts'

const MANAGER = 'node3'

/** Services that differ in how long their tasks take to start and to stop, and in how they are updated. */
const SERVICES: Readonly<Record<string, string>> = {
  quick: '--replicas 4 --update-monitor 1s swarmtop-lab:1',
  stubborn: '--replicas 2 --update-monitor 1s --stop-grace-period 4s swarmtop-lab:stubborn',
  pairs: '--replicas 6 --update-parallelism 2 --update-delay 2s --rollback-monitor 1s swarmtop-lab:1',
  first: '--replicas 3 --update-monitor 1s --update-order start-first swarmtop-lab:1',
  checked: '--replicas 2 --update-monitor 1s --health-cmd true --health-interval 2s swarmtop-lab:1',
  published: '--replicas 3 --update-monitor 1s --publish 8080:80 swarmtop-lab:1',
  every: '--mode global --update-parallelism 2 --update-monitor 1s --stop-grace-period 2s swarmtop-lab:stubborn',
}

type Step = readonly [
  kind: Operation['kind'],
  name: string,
  more?: { readonly image?: string; readonly replicas?: number },
]

const STEPS: readonly Step[] = [
  ...Object.keys(SERVICES).map(name => ['force-update', name] as const),
  ['change-image', 'pairs', { image: 'swarmtop-lab:2' }],
  ['roll-back', 'pairs'],
  ['change-image', 'quick', { image: MISSING_IMAGE }],
  ['roll-back', 'quick'],
  ['scale', 'quick', { replicas: 9 }],
  ['scale', 'quick', { replicas: 3 }],
  ['drain', 'node5'],
  ['activate', 'node5'],
]

/** Milliseconds; null: for good, undefined: never. */
type Time = number | null | undefined

/** Does operations on real engines, and prints for each how long it took and how long services were short of replicas. */
export async function playPlans(lab: Lab): Promise<void> {
  await lab.formSwarm({ managers: 3, hasIngress: true })
  await createServices(lab)
  const engine = engineOf(lab, MANAGER)
  const { nodes, services } = await readNow(engine)
  engine.close()
  const times: (readonly [planned: Time, real: Time])[] = []
  const print = (name: string, what: string, planned: Time, real: Time): void => {
    times.push([planned, real])
    const mark = isClose(planned, real) ? '' : '  differs'
    console.log(`${name.padEnd(40)}${what.padEnd(18)}${sayTime(planned)}${sayTime(real)}${mark}`)
  }
  console.log(`${'operation'.padEnd(40)}${'time'.padEnd(18)}${'predicted'.padStart(11)}${'real'.padStart(11)}`)
  for (const [kind, name, more] of STEPS) {
    const nodeId = nodes.find(({ Description }) => Description?.Hostname === name)?.ID
    const serviceId = services.find(({ Spec }) => Spec?.Name === name)?.ID
    const operation = { kind, name, nodeId, serviceId, ...more } as Operation
    const title = [kind, name, more?.image ?? more?.replicas ?? ''].join(' ').trimEnd()
    const { plan, tookMs, comparison } = await rehearseAndDo(lab, MANAGER, { name: title, operations: [operation] })
    // The dashboard monitors the moved tasks before it reports a drain as done.
    print(title, 'until the end', plan.end.afterMs, tookMs + (kind === 'drain' ? STEADY_MS.tasks : 0))
    for (const { service, planned, seen } of comparison.down) print('', `${service} is short`, planned, seen)
  }
  const close = times.filter(([planned, real]) => isClose(planned, real)).length
  console.log(`${close} of ${times.length} predicted times are within a third of the real ones, or within 2 s`)
}

async function createServices(lab: Lab): Promise<void> {
  const engine = engineOf(lab, MANAGER)
  const watch = watchSwarm(engine)
  for (const [name, options] of Object.entries(SERVICES)) {
    const words = ['service', 'create', '--no-resolve-image', '--detach', '--name', name, ...options.split(' ')]
    await lab.docker(MANAGER, ...words)
  }
  const hasAll = ({ tasks }: ApiReading): boolean =>
    new Set(tasks.map(({ ServiceID }) => ServiceID)).size === Object.keys(SERVICES).length
  await watch.until('all tasks to run', reading => hasAll(reading) && isAtRest(reading))
  await watch.stop()
  engine.close()
}

/** Services that are never short have been short for no time. */
function isClose(planned: Time, real: Time): boolean {
  if (planned === null || real === null) return planned === real
  const differenceMs = Math.abs((planned ?? 0) - (real ?? 0))
  return differenceMs <= Math.max(2_000, (real ?? 0) / 3)
}

function sayTime(ms: Time): string {
  const text = ms === undefined ? 'never' : ms === null ? 'for good' : `${(ms / 1000).toFixed(1)} s`
  return text.padStart(11)
}
