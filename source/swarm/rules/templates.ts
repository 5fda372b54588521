import { getField } from '../../basics/objects.ts'

/** The values of the fields that a template can use, by their path. */
export type TemplateValues = Readonly<Record<string, string>>

/** Replaces plain fields such as `{{.Task.Slot}}`. Returns null if the text has other actions. */
export function expandFields(text: string, values: TemplateValues): string | null {
  const expanded = text.replace(/\{\{ *([\w.]+) *\}\}/g, (action, path: string) => getField(values, path) ?? action)
  return expanded.includes('{{') ? null : expanded
}

/**
 * Returns the error with which a manager refuses a Go template. Returns null if the template is valid, or may be.
 *
 * Source: moby/swarmkit template/{template,context}.go
 * Leaves out: the arguments of functions, fields inside blocks and behind variables, and rare errors of syntax.
 */
export function checkTemplate(text: string): string | null {
  if (!text.includes('{{')) return null
  const { actions, problem } = splitActions(text)
  if (problem === 'unsupported') return null
  const syntax = checkNames(actions) ?? problem ?? checkBlocks(actions, text)
  const found = syntax ?? checkExecution(actions)
  if (found === null) return null
  const lines = text.slice(0, found.at).split('\n')
  if (syntax !== null) return `template: expansion:${lines.length}: ${found.text}`
  const column = new TextEncoder().encode(lines.at(-1)).length
  return `template: expansion:${lines.length}:${column}: executing "expansion" at ${found.text}`
}

/** A token or an error, with its offset in the template. */
type Located = { readonly at: number; readonly text: string }

/** `depth`: the number of blocks, such as `if`, that are open before the action. */
type Action = { readonly at: number; readonly depth: number; readonly tokens: Located[] }

const OPENING = /\{\{(?:-\s)?(\/\*.*?(?:\*\/|$))?/gs
const TOKEN = new RegExp(
  [
    /(?<closing>(?:\s-)?\}\})/,
    /(?<space>\s)/,
    /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`/,
    /[+-]?\.?\d[\w.+-]*/,
    /(?<name>[$.\w][.\w]*)/,
    /\)[.\w]*|:=|[=(|,]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'y',
)

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

function splitActions(text: string): { actions: readonly Action[]; problem: Located | 'unsupported' | null } {
  const actions: Action[] = []
  let at = 0
  for (let opening = matchAt(OPENING, text, 0); opening !== null; opening = matchAt(OPENING, text, at)) {
    const action: Action = { at: opening.index, depth: depthAfter(actions.at(-1)), tokens: [] }
    const isComment = opening[1] !== undefined
    if (!isComment) actions.push(action)
    at = opening.index + opening[0].length
    for (let previous: Record<string, string | undefined> = {}; previous.closing === undefined;) {
      const token = matchAt(TOKEN, text, at)
      if (token === null) {
        const error = explainCharacter(text.charAt(at), previous.name !== undefined, action.tokens.length === 0)
        return { actions, problem: error === null ? 'unsupported' : { at, text: error } }
      }
      previous = token.groups ?? {}
      if ((previous.closing ?? previous.space) === undefined) action.tokens.push({ at, text: token[0] })
      at += token[0].length
    }
  }
  return { actions, problem: null }
}

/** Explains a character that begins no token. Outside ASCII, it may be a letter of a name. */
function explainCharacter(character: string, followsName: boolean, isFirst: boolean): string | null {
  if (character === '') return 'unclosed action'
  if (character > '~') return null
  if (character === ':') return 'expected :='
  const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')
  if (followsName) return `bad character U+${code} '${character}'`
  if (character === '"') return 'unterminated quoted string'
  return `unexpected ${JSON.stringify(character)} in ${isFirst ? 'command' : 'operand'}`
}

const BLOCKS = ['if', 'range', 'with', 'define', 'block']
const NAMES = new Set([
  ...BLOCKS,
  ...'else end break continue template true false nil join'.split(' '),
  ...'and or not eq ne lt le gt ge call index slice len print printf println html js urlquery'.split(' '),
])

const keywordOf = ({ tokens }: Action): string => tokens[0]?.text ?? ''
const hasToken = ({ tokens }: Action, ...texts: string[]): boolean => tokens.some(({ text }) => texts.includes(text))
const hasAssignment = (actions: readonly Action[]): boolean => actions.some(action => hasToken(action, ':=', '=', ','))

function depthAfter(action: Action | undefined): number {
  if (action === undefined) return 0
  return action.depth + Number(BLOCKS.includes(keywordOf(action))) - Number(keywordOf(action) === 'end')
}

function checkNames(actions: readonly Action[]): Located | null {
  const hasVariables = hasAssignment(actions)
  for (const { at, text } of actions.flatMap(({ tokens }) => tokens)) {
    const [name = ''] = text.split('.')
    if (/^[a-z_]/i.test(name) && !NAMES.has(name)) return { at, text: `function "${name}" not defined` }
    if (/^\$./.test(name) && !hasVariables) return { at, text: `undefined variable "${name}"` }
  }
  return null
}

function checkBlocks(actions: readonly Action[], text: string): Located | null {
  for (const action of actions) {
    const { at, depth } = action
    const keyword = keywordOf(action)
    if (keyword === '') return { at, text: 'missing value for command' }
    if (depth === 0 && ['else', 'end'].includes(keyword)) return { at, text: `unexpected {{${keyword}}}` }
  }
  return depthAfter(actions.at(-1)) > 0 ? { at: text.length, text: 'unexpected EOF' } : null
}

/** Checks only the actions that always run. `and` and `or` can skip their arguments. */
function checkExecution(actions: readonly Action[]): Located | null {
  const hasDefinitions = actions.some(action => hasToken(action, 'define', 'block'))
  const field = hasAssignment(actions) ? /^\.[a-z_]/i : /^\$?\.[a-z_]/i
  for (const action of actions.filter(one => one.depth === 0 && !hasToken(one, 'and', 'or'))) {
    const [, name] = action.tokens
    if (keywordOf(action) === 'template' && name !== undefined && !hasDefinitions) {
      const words = action.tokens.map(({ text }) => text).join(' ')
      return { at: name.at, text: `<{{${words}}}>: template ${name.text} not defined` }
    }
    for (const { at, text } of action.tokens) {
      const error = field.test(text) ? checkField(text) : null
      // Go reports the position of the second part of a path.
      if (error !== null) return { at: at + Math.max(0, text.indexOf('.', 1)), text: `<${text}>: ${error}` }
    }
  }
  return null
}

/** By path. `Expand` is a method. */
const STRUCTS: Readonly<Record<string, readonly [goType: string, fields: readonly string[]]>> = {
  '': ['*template.Context', ['Service', 'Node', 'Task', 'Expand']],
  '.Service': ['struct { ID string; Name string; Labels map[string]string }', ['ID', 'Name', 'Labels']],
  '.Node': ['struct { ID string; Hostname string; Platform template.Platform }', ['ID', 'Hostname', 'Platform']],
  '.Node.Platform': ['template.Platform', ['Architecture', 'OS']],
  '.Task': ['struct { ID string; Name string; Slot string }', ['ID', 'Name', 'Slot']],
}

function checkField(path: string): string | null {
  let parent = ''
  for (const name of path.split('.').slice(1)) {
    // A manager tries the template on a service without labels.
    if (parent === '.Service.Labels') return `map has no entry for key "${name}"`
    const [goType, fields] = STRUCTS[parent] ?? ['string', []]
    if (!fields.includes(name)) return `can't evaluate field ${name} in type ${goType}`
    parent += `.${name}`
  }
  return null
}
