import type { Ref, RefKind } from '../../../swarm/api/references.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import type { ScreenRef } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { findByName, listNamed } from './find-by-name.ts'

/** The names of all screens in the stack, the present one last. They may contain untrusted text. */
export function listCrumbs(state: State): readonly string[] {
  const screens = state.ui.navigation.stack.map(({ screen }) => screen)
  return screens.map((screen, depth) => {
    const below = depth === 0 ? '' : findScreenSubject(state, screens[depth - 1])
    const subject = findScreenSubject(state, screen)
    const verb = VERBS[screen.kind]
    if (verb === undefined) return subject
    // A screen that was opened from its subject does not repeat its name.
    return subject === '' || subject === below ? verb : `${verb} ${subject}`
  })
}

const VERBS: Readonly<Partial<Record<ScreenRef['kind'], string>>> = {
  lanes: 'history',
  logs: 'logs',
  inspect: 'inspect',
}

/** The name of the object that a screen shows. */
function findScreenSubject(state: State, screen: ScreenRef | undefined): string {
  if (screen?.ref === undefined) return screen?.kind ?? ''
  return screen.ref.kind === 'several' ? screen.ref.name : formatRef(state, screen.ref)
}

/** The name of an object. */
export function formatRef(state: State, ref: Ref<Exclude<RefKind, 'context'>>): string {
  switch (ref.kind) {
    case 'node':
      return nodeName(state, ref.id)
    case 'service':
      return serviceName(state, ref.id)
    case 'slot':
      return slotName(state, ref.serviceId, ref.slot)
    case 'task':
      return taskName(state, ref.id)
    case 'stack':
      return ref.id
    case 'swarm':
      return 'swarm'
    default:
      return listNamed(state, ref.kind).find(named => named.id === ref.id)?.name ?? ref.id
  }
}

const nodeName = ({ swarm: { reading } }: State, id: string): string =>
  reading === null ? id : formatNodeName(id, reading.cluster)

const serviceName = ({ swarm: { reading } }: State, id: string): string =>
  reading?.cluster.serviceById.get(id)?.service.name || id

function slotName(state: State, serviceId: string, key: string): string {
  const slots = state.swarm.reading?.cluster.serviceById.get(serviceId)?.slots ?? []
  return slots.find(slot => slot.key === key)?.name ?? `${serviceName(state, serviceId)}.${nodeName(state, key)}`
}

/** The name of the task's slot. A task that Swarm has deleted has only its ID. */
function taskName(state: State, id: string): string {
  return listNamed(state, 'task').find(named => named.id === id)?.name ?? findByName(state, 'task', id)[0]?.name ?? id
}
