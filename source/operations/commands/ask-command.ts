import { capitaliseFirstLetter } from '../../basics/text.ts'
import { formatMaskedCommand } from '../../swarm/masking/format-masked-command.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import { LOGIN_SWITCH, LOGIN_SWITCH_KEY } from '../changes/image-resolution.ts'
import { type Consequence, compareBySeverity, describe, info } from '../consequences/consequence.ts'
import { definitionOf } from '../operation.ts'
import { listConsequences } from '../questions/create-question.ts'
import type { Confirmation, Question } from '../questions/question.ts'
import { danger, type Risk, SWARM } from '../risks/risk.ts'
import { countWorstRisks, summariseRisks } from '../risks/summarise-risks.ts'
import { type CommandPlan, judgePlan } from './command-plan.ts'
import { explainCommandPlan, UNKNOWNS_TITLE } from './explain-command-plan.ts'
import type { PlanEntry } from './explain-planned-object.ts'
import { formatTrouble, listUnplannedOutput, type PlanTrouble } from './list-trouble.ts'
import { listCommandRisks, summariseCommandEffects } from './summarise-command-plan.ts'
import { DEPLOY_SWITCHES, type DeploySwitch, toOperation, type UserCommand, wordsOf } from './user-command.ts'

/** `filesDigest`: of the stack files when they were planned. `text`: a sentence that says why there is no plan. */
export type CommandPlanResult =
  | { readonly kind: 'plan'; readonly plan: CommandPlan; readonly filesDigest: string }
  | { readonly kind: 'failed'; readonly text: string }

/** Letters would be part of a name that the user has to type. */
export const SWITCH_KEYS: Readonly<Record<DeploySwitch, string>> = {
  '--prune': 'ctrl+p',
  [LOGIN_SWITCH]: LOGIN_SWITCH_KEY,
}

/** The plan of a command as a question. `result`: null while the command runs on the copy. */
export function askAboutCommand(command: UserCommand, result: CommandPlanResult | null): Question {
  const plan = result?.kind === 'plan' ? result.plan : null
  const action = toOperation(command, plan)
  const question: Question = {
    action,
    title: definitionOf(action).title(action),
    risks: [],
    consequences: [],
    commands: [formatMaskedCommand(wordsOf(command))],
    confirmation: { kind: 'default-no' },
    ...(command.kind === 'deploy' && {
      switches: DEPLOY_SWITCHES.map(name => ({ name, key: SWITCH_KEYS[name], isOn: command.switches.includes(name) })),
    }),
  }
  if (result === null)
    return { ...question, consequences: [info('Planning on a copy of the swarm…')], obstacle: 'The plan is not ready' }
  if (result.kind === 'failed')
    return { ...question, ...listConsequences([danger('command', SWARM, result.text)]), obstacle: NO_PLAN }
  // The dashboard measures the memory instead.
  const shown = { ...result.plan, advice: result.plan.advice.filter(({ kind }) => kind !== 'memory-limit') }
  const lines = [
    ...explainPlan(shown),
    ...listUnplannedOutput(shown).map(text => ({ ...info(text), label: '  > ', recorded: NOT_RECORDED })),
  ]
  if (judgePlan(shown) === 'failed')
    return {
      ...question,
      consequences: lines,
      summary: { effects: [], risks: lines.filter(({ weight }) => weight === 'danger') },
      obstacle: NO_PLAN,
    }
  const risks = listCommandRisks(shown)
  return {
    ...question,
    risks,
    consequences: [...countWorstRisks(risks), ...lines, ...(command.typedVariables ?? [])],
    summary: {
      effects: summariseCommandEffects(shown),
      risks: command.kind === 'deploy' ? summariseDeployRisks(risks, shown) : summariseRisks(risks),
    },
    confirmation: chooseConfirmation(command, shown),
  }
}

/** A missing login comes first. It removes the digests of private images, so it also causes the restarts of their services. */
function summariseDeployRisks(risks: readonly Risk[], { objects }: CommandPlan): readonly Consequence[] {
  const names = objects.filter(({ problems }) => problems.some(({ lacksLogin }) => lacksLogin)).map(({ name }) => name)
  const isRefusal = ({ kind, subjects }: Risk): boolean =>
    (kind === 'cannot-pull' || kind === 'unconfirmed-image') && subjects.some(({ name }) => names.includes(name))
  const [worst] = risks.filter(isRefusal).toSorted(compareBySeverity)
  if (worst === undefined) return summariseRisks(risks)
  const images = names.length === 1 ? `image of ${names[0]}` : `images of ${names.length} services`
  const otherCause = worst.kind === 'cannot-pull' ? ', or check the name' : ''
  const text = `Without a login, the registry refuses the ${images}: press Ctrl+R for ${LOGIN_SWITCH}${otherCause}`
  return [{ ...worst, text }, ...summariseRisks(risks.filter(risk => !isRefusal(risk)))]
}

const NO_PLAN = 'Nothing runs without a complete plan'

const explainTrouble = (trouble: PlanTrouble): Consequence => ({
  weight: trouble.isNote ? 'info' : trouble.weight,
  ...(trouble.kind && { kind: trouble.kind }),
  ...describe(max => formatTrouble(trouble, max)),
  ...(trouble.isOutput && { recorded: NOT_RECORDED }),
})

function explainPlan(plan: CommandPlan): readonly Consequence[] {
  const { trouble, entries, unchanged, notes, verdict } = explainCommandPlan(plan)
  const isTable = entries.every(({ name }) => name.length <= MAX_NAME_COLUMNS && /^[ -~]*$/.test(name))
  const nameColumns = isTable ? Math.max(0, ...entries.map(({ name }) => name.length)) : 0
  return [
    ...trouble.map(explainTrouble),
    ...entries.flatMap(entry => explainEntry(entry, nameColumns)),
    ...(unchanged === '' ? [] : [{ ...info(unchanged), label: '= ' }]),
    ...(judgePlan(plan) === 'unchanged' ? [capitaliseFirstLetter(verdict)] : notes).map(info),
    ...(plan.unknowns.length === 0 ? [] : [info(UNKNOWNS_TITLE)]),
    ...plan.unknowns.map(text => ({ ...info(text), label: '    ' })),
  ]
}

const MAX_NAME_COLUMNS = 22

/** `nameColumns`: 0 if each name has a row of its own. */
function explainEntry({ sign, name, lines }: PlanEntry, nameColumns: number): readonly Consequence[] {
  const indent = ' '.repeat(nameColumns + 4)
  const rows = lines.map(({ text, onScreen }, index) => ({
    ...info(onScreen ?? text),
    label: index === 0 && nameColumns > 0 ? `${sign} ${name}`.padEnd(indent.length) : indent,
    ...(onScreen !== undefined && { recorded: text }),
  }))
  return nameColumns > 0 ? rows : [{ ...info(name), label: `${sign} ` }, ...rows]
}

/** A name is typed if an object is removed or the quorum is lost. */
function chooseConfirmation(command: UserCommand, { objects, quorum }: CommandPlan): Confirmation {
  const [removed, ...others] = objects.filter(({ change }) => change === 'removed')
  if (quorum.after.canLose < 0) return { kind: 'type', name: 'lose quorum' }
  if (removed === undefined) return { kind: 'default-no' }
  const name = command.kind === 'deploy' ? command.stack : others.length === 0 ? removed.name : ''
  return { kind: 'type', name: /^[!-~]{1,64}$/.test(name) ? name : `remove ${others.length + 1}` }
}
