import assert from 'node:assert/strict'
import { basename } from 'node:path'
import { type TestContext, test } from 'node:test'
import type { TerminalSize } from '../../../../source/dashboard/state/terminal-size.ts'
import type { ClusterService } from '../../../../source/swarm/cluster/cluster.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'
import { sweepCases } from '../../../helpers/sweeps.ts'
import type { Section } from '../walkthrough.ts'

const SIZES = [
  { columns: 80, rows: 24 },
  { columns: 120, rows: 36 },
] as const

/**
 * Plays a story on simulated time in a small terminal, and in a whole sweep in a large one too. The story can only press
 * keys, wait, and look at the screen and at the last reading. A section is skipped if an earlier one has failed.
 */
export function walkthroughByKeys(
  { scenario, skip = false }: { readonly scenario: string; readonly skip?: string | false },
  story: (keyboard: Keyboard, section: Section, t: TestContext) => Promise<void>,
): void {
  for (const size of sweepCases(SIZES)) {
    test(`${basename(scenario, '.yaml')} by keys at ${size.columns}x${size.rows}`, { skip }, async t => {
      let failed: string | null = null
      const section: Section = (title, run) =>
        t.test(title, { skip: failed !== null && `the story did not come that far: ${failed}` }, async () => {
          failed = title
          await run()
          failed = null
        })
      await story(await openKeyboard(t, scenario, size), section, t)
    })
  }
}

export type Keyboard = Awaited<ReturnType<typeof openKeyboard>>

type Shown = string | RegExp

/** The longest wait for a condition, by the dashboard's clock. */
const MAX_WAIT_MS = 300_000

export async function openKeyboard(t: TestContext, scenario: string, size: TerminalSize) {
  const { press, enter, pass, screen, state, clipboard, dispatch, now } = await startDashboard(t, scenario, size)
  const cluster = () => state().swarm.reading?.cluster ?? assert.fail(`no reading:\n${screen()}`)
  const findService = (name: string) => cluster().services.find(({ service }) => service.name === name)
  const service = (name: string): ClusterService => findService(name) ?? assert.fail(`no ${name}:\n${screen()}`)
  const isShown = (wanted: readonly Shown[]) => {
    const frame = screen()
    return wanted.every(one => (typeof one === 'string' ? frame.includes(one) : one.test(frame)))
  }

  async function until(isReached: () => boolean, stepMs = 1000, what = String(isReached)): Promise<void> {
    for (const end = now() + MAX_WAIT_MS; !isReached(); await pass(stepMs)) {
      if (now() > end) assert.fail(`never reached: ${what}\n${screen()}`)
    }
  }

  /** Answers the open question, after checking its texts. The card may wrap a command anywhere. */
  async function agree(...wanted: readonly string[]): Promise<void> {
    const { action, confirmation, commands } = state().swarm.operations.question?.question ?? assert.fail(screen())
    const texts = wanted.filter(text => !commands.some(command => command.includes(text)))
    if (!isShown(action.kind === 'fault' ? texts : [...texts, '$ ']))
      assert.fail(`no question with ${wanted.join(', ')}:\n${screen()}`)
    await (confirmation.kind === 'type' ? enter(confirmation.name) : press('y'))
    // The question is asked again if the swarm gets worse at that moment.
    for (let tries = 0; tries < 5 && state().swarm.operations.question?.newRisks != null; tries += 1) await press('y')
    if (state().swarm.operations.question !== null) assert.fail(`the question is still open:\n${screen()}`)
  }

  const type = async (text: string) => {
    for (const key of text) await dispatch({ kind: 'key-pressed', key: key === ' ' ? 'space' : key })
  }
  const isIdle = () => {
    const { running, pendingMembership } = state().swarm.operations
    return running.length === 0 && pendingMembership === null && state().swarm.polling.link.kind === 'live'
  }
  const tasks = (name: string) =>
    service(name).slots.flatMap(slot =>
      slot.tasks.map(task => ({ ...task, slot: slot.number, node: cluster().nodeById.get(task.nodeId)?.name ?? '' })),
    )
  const running = (name: string) => tasks(name).filter(task => task.state === 'running' && task.desired === 'running')

  return {
    ...{ press, enter, type, pass, screen, clipboard, until, agree, cluster, service, tasks, running },
    /** Waits until the screen has all of these. */
    shows: (...wanted: readonly Shown[]) => until(() => isShown(wanted), 2000, wanted.join(', ')),
    /** Waits until no operation is running. */
    settle: () => until(isIdle),
    /** Opens the page of a node or a service, and presses keys there. */
    on: async (kind: 'node' | 'service', name: string, keys: string) => {
      await enter(`:${kind} ${name}`)
      await press(keys)
    },
    /** Fills in the form for a new service from the top, and opens its question. */
    fillIn: async (...values: readonly string[]) => {
      await press('3 n')
      for (const value of values) {
        await type(value)
        await dispatch({ kind: 'key-pressed', key: 'tab' })
      }
      await press('enter')
    },
    /** Joins the first machine that is outside the swarm. */
    join: async (role: 'worker' | 'manager', machine: string) => {
      await press(role === 'worker' ? '2 +' : '2 + right')
      await until(() => isShown([`[${role}]`, `[${machine}]`, 'docker swarm join --token']))
      await press('enter')
      await until(
        () => isIdle() && cluster().nodes.some(({ name, node }) => name === machine && node.state === 'ready'),
      )
    },
    /** As in `docker node ls`: `node1 ready active leader`. */
    nodes: () =>
      cluster().nodes.map(({ name, node: { state, availability, manager } }) =>
        [name, state, availability, manager?.isLeader ? 'leader' : manager?.reachability].filter(Boolean).join(' '),
      ),
    /** The nodes of the running tasks of a service, sorted. */
    places: (name: string) =>
      running(name)
        .map(({ node }) => node)
        .toSorted(),
    runs: (name: string, replicas: number) => findService(name) !== undefined && running(name).length === replicas,
    /** The requests to a service from outside. */
    load: (name: string) =>
      state().swarm.simulation?.status?.load.find(({ service }) => service === name) ?? { requests: 0, failures: 0 },
  }
}

export const idsOf = (tasks: readonly { readonly id: string }[]): readonly string[] => tasks.map(({ id }) => id)
