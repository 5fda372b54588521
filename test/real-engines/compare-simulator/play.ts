import { isDeepStrictEqual } from 'node:util'
import { assertNever } from '../../../source/basics/assert-never.ts'
import { holdMs, isMet } from './condition.ts'
import { runDocker } from './docker.ts'
import { fillIn } from './fill-placeholders.ts'
import { type Names, newNames } from './names.ts'
import { type Picture, takePicture } from './picture.ts'
import { type Reading, readSwarm } from './reading.ts'
import type { Condition, Script, Step } from './script.ts'
import { findMachine, type Target, type TargetMachine } from './target.ts'
import { type TaskHistory, watchTasks } from './watch.ts'

/** What became of a script on one of the targets. */
export type Recording = {
  readonly script: string
  readonly target: Target['name']
  /** One for each step of the script, but for what came after one that did not end. */
  readonly steps: readonly PlayedStep[]
  readonly histories: readonly TaskHistory[]
}

export type PlayedStep = {
  readonly text: string
  /** Since the beginning, by the swarm's own clock. */
  readonly atSeconds: number
  readonly outcome:
    | { readonly kind: 'done' }
    | { readonly kind: 'printed'; readonly exitCode: number; readonly out: string; readonly error: string }
    | { readonly kind: 'saw'; readonly picture: Picture }
    | { readonly kind: 'failed'; readonly text: string }
}

type Stage = {
  readonly target: Target
  readonly names: Names
  /** Machines that can be asked about the swarm, those first that are likelier to know. */
  readonly whomToAsk: () => readonly TargetMachine[]
  readonly cut: Set<string>
}

/** Plays a script on a swarm that stands as the script wants it. */
export async function play(script: Script, target: Target): Promise<Recording> {
  const words = script.steps.map(({ text }) => text).join('\n')
  const cut = new Set<string>()
  const stage: Stage = {
    target,
    names: newNames(target, words),
    whomToAsk: () => managersFirst(script, target, cut),
    cut,
  }
  const watch = watchTasks(target, stage.names, stage.whomToAsk)
  const startedAt = target.now()
  const steps: PlayedStep[] = []
  for (const step of script.steps) {
    const outcome = await playStep(step, stage).catch(failure)
    steps.push({ text: step.text, atSeconds: Math.round(target.now() - startedAt) / 1000, outcome })
    if (outcome.kind === 'failed') break
  }
  await watch.stop()
  return { script: script.name, target: target.name, steps, histories: watch.histories() }
}

function failure(error: unknown): PlayedStep['outcome'] {
  return { kind: 'failed', text: error instanceof Error ? error.message : String(error) }
}

function managersFirst({ start }: Script, target: Target, cut: ReadonlySet<string>): readonly TargetMachine[] {
  const isManager = ({ name }: TargetMachine): boolean => start.managers.includes(name)
  const within = target.machines.filter(({ name }) => target.isRunning(name) && !cut.has(name))
  return [...within.filter(isManager), ...within.filter(machine => !isManager(machine))]
}

async function playStep(step: Step, stage: Stage): Promise<PlayedStep['outcome']> {
  const { target, names } = stage
  switch (step.kind) {
    case 'docker': {
      const outcome = await runDocker(
        findMachine(target, step.machine),
        await fillIn(step.words, target, stage.whomToAsk()),
      )
      names.learn(await readSwarm(stage.whomToAsk()).catch(() => EMPTY))
      const { exitCode, stdout, stderr } = outcome
      return { kind: 'printed', exitCode, out: names.say(stdout), error: names.say(stderr) }
    }
    case 'strike': {
      const { action, machine } = step
      await target.strike(action, machine)
      if (action === 'cut') stage.cut.add(machine)
      if (action === 'heal' || action === 'start') stage.cut.delete(machine)
      return { kind: 'done' }
    }
    case 'until':
      await until(step.condition, step.text, stage)
      return { kind: 'done' }
    case 'pass':
      await target.pass(step.seconds * 1000)
      return { kind: 'done' }
    case 'look':
      return { kind: 'saw', picture: await lookTwice(stage) }
    default:
      return assertNever(step)
  }
}

const EMPTY: Reading = { nodes: [], services: [], tasks: [] }

/** A worker that has lost two of three managers may try those two for a minute before it tries the third. */
const LIMIT_SECONDS = 120

async function until(condition: Condition, text: string, { target, whomToAsk, names }: Stage): Promise<void> {
  const asked = condition.kind === 'answers' ? () => [findMachine(target, condition.machine)] : whomToAsk
  const deadline = target.now() + LIMIT_SECONDS * 1000
  let metSince: number | null = null
  let last: Reading | null = null
  while (target.now() < deadline) {
    const reading = await readSwarm(asked()).catch(() => null)
    if (reading !== null) {
      names.learn(reading)
      last = reading
    }
    const now = target.now()
    metSince = reading !== null && isMet(condition, reading) ? (metSince ?? now) : null
    if (metSince !== null && now - metSince >= holdMs(condition)) return
    await target.pass(400)
  }
  const seen = last === null ? 'nobody answered' : JSON.stringify(takePicture(last, names))
  throw new Error(`never came: ${text}; last seen: ${seen}`)
}

/** Looks until two looks half a second apart are the same, so that no step of clearing up is caught on its way. */
async function lookTwice({ target, whomToAsk, names }: Stage): Promise<Picture> {
  const look = async (): Promise<Picture> => {
    const reading = await readSwarm(whomToAsk())
    names.learn(reading)
    return takePicture(reading, names)
  }
  let picture = await look()
  for (let again = 0; again < 20; again++) {
    await target.pass(500)
    const next = await look()
    if (isDeepStrictEqual(picture, next)) break
    picture = next
  }
  return picture
}
