import { formatShellCommand } from '../../../basics/shell-command.ts'
import { parseOtherCommand } from '../../../operations/commands/user-command.ts'
import { type CreateService, findConflict, listCreateWords } from '../../../operations/create-service.ts'
import {
  checkServiceArguments,
  parseCreateArguments,
  splitArguments,
} from '../../../operations/new-service/parse-arguments.ts'
import type { Action } from '../../state/action.ts'
import { notify, warn, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FormValues } from '../../state/form.ts'
import { explainNoReading } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { startPlan } from '../deploy/plan-command.ts'
import { type FormDefinition, type FormError, type FormField, showForm } from '../forms/form.ts'
import { goTo } from '../navigation/views.ts'
import { askForTypedOperations } from '../operations/resolve-image.ts'
import { findObstacle } from '../operations/send-operation.ts'

export const CREATE_SERVICE: Action = {
  name: 'create-service',
  keys: ['n'],
  yieldsKeys: true,
  group: 'overview',
  description: 'new service',
  barLabel: 'new service',
  run: state =>
    stay(showForm(state, { kind: 'service', focus: 'IMAGE', values: state.ui.navigation.serviceDraft ?? {} })),
  whyNot: state => explainNoReading(state) ?? findObstacle(state, ANY_SERVICE),
  command: {
    name: 'create',
    argument: 'text',
    description: 'like docker service create: create --name web -p 80:80 nginx',
    runWith: createFromArguments,
  },
}

/** Its guard finds only reasons against every new service. */
const ANY_SERVICE: CreateService = {
  kind: 'create-service',
  name: '',
  image: '',
  options: [],
  args: [],
  isPartial: false,
}

/** The fields are named after the arguments of `docker service create`. */
const FIELDS: readonly FormField[] = [
  { name: 'IMAGE', label: 'Image', hint: 'such as nginx:1.27' },
  { name: '--name', label: 'Name', hint: 'empty: Docker chooses one' },
  { name: '--replicas', label: 'Replicas', hint: 'empty: 1' },
  { name: '--publish', label: 'Ports', hint: 'such as 8080:80 53:53/udp' },
  { name: 'COMMAND', label: 'Command', hint: "empty: the image's own" },
  { name: '--update-delay', label: 'Update delay', hint: 'between two tasks, such as 10s' },
]

export const SERVICE_FORM: FormDefinition = {
  title: 'New service',
  listFields: () => FIELDS,
  preview: (_, values) => {
    const read = readService(values)
    if (!('error' in read)) return { command: formatShellCommand(listCreateWords(read)) }
    return values.IMAGE === '' ? 'Type an image. For more options, use :create.' : read.error
  },
  cancel: state => withNavigation(state, { serviceDraft: null }),
  submit: (state, values) => {
    const read = readService(values)
    if ('error' in read) return read
    const conflict = state.swarm.reading === null ? null : findConflict(read, state.swarm.reading.cluster)
    if (conflict !== null) return { error: conflict.text, field: conflict.option }
    const obstacle = findObstacle(state, read)
    return obstacle === null
      ? askForTypedOperations(withNavigation(state, { serviceDraft: values }), [read])
      : { error: obstacle }
  },
}

function readService(values: FormValues): CreateService | FormError {
  const read = (name: string) => (values[name] ?? '').trim()
  const args = splitArguments(read('COMMAND'))
  if (!Array.isArray(args)) return { error: `${args.argument} ${args.text}`, field: 'COMMAND' }
  const options = [
    ['--replicas', read('--replicas')],
    ...read('--publish')
      .split(/\s+|,(?!\w+=)/)
      .map(port => ['--publish', port]),
    ['--update-delay', read('--update-delay')],
  ].flatMap(pair => (pair[1] === '' ? [] : pair))
  const checked = checkServiceArguments({ name: read('--name'), image: read('IMAGE'), options, args })
  if (checked.kind === 'valid') return checked.operation
  const label = FIELDS.find(({ name }) => name === checked.argument)?.label
  return { error: `${label} ${checked.text}`, field: checked.argument }
}

/** Other options than the common ones go to the docker CLI, which first runs on a copy of the swarm. */
function createFromArguments(state: State, text: string): Step {
  const typed = text.replace(/^(?:\$ +)?(?:sudo +)?(?:docker +)?service +create(?: +|$)/, '')
  const parsed = parseCreateArguments(typed)
  if (parsed.kind === 'invalid') return warn(state, `${parsed.argument} ${parsed.text}`)
  const listed = currentView(state).screen.kind === 'overview' ? state : goTo(state, { kind: 'services' })
  if (parsed.kind === 'valid') return askForTypedOperations(listed, [parsed.operation])
  const noted = notify(listed, 'info', `The docker CLI runs this command, because of ${parsed.argument}`)
  return startPlan(noted, parseOtherCommand(`docker service create --detach ${typed}`, state.settings.homeFolder))
}
