import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatPlanAsMarkdown, formatPlanAsText } from '../../source/cli/format-plan.ts'
import { planRequests, withContainer } from '../helpers/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

function planWith(label: string, output: string) {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('shop_api', { replicas: 3 }))
  swarm.pass(60_000)
  return planRequests(
    swarm,
    ({ changeService }) =>
      changeService('shop_api', spec => ({ ...withContainer({ Image: 'redis:9' })(spec), Labels: { note: label } })),
    { output },
  )
}

test('the text fits the terminal, and shows the output without repeated lines', () => {
  const plan = planWith('é', 'progress\nprogress\ndone\n')
  const text = formatPlanAsText(plan, { isAscii: true, hasColour: false, columns: 60 })
  assert.match(text, /^progress\ndone\n\n~ shop_api {2}image redis:8 -> redis:9/)
  for (const line of text.split('\n')) assert.match(line, /^[ -~]{0,60}$/)
})

test('control characters of the swarm and of the command do not reach the terminal', () => {
  const plan = planWith('\u001b]0;title\u0007', '\u001b[2J\u009b31m\u0007')
  const text = formatPlanAsText(plan, { isAscii: false, hasColour: false, columns: 200 })
  for (const printed of [text, formatPlanAsMarkdown(plan)]) assert.doesNotMatch(printed.replaceAll('\n', ''), /\p{Cc}/u)
})

test('texts can neither add Markdown nor mention people', () => {
  const markdown = formatPlanAsMarkdown(planWith('<b>x</b> | [a](b) @all', '```\n# title'))
  assert.match(markdown, /^### Plan: the swarm changes\n/)
  assert.ok(
    markdown.includes(
      '| `~` | shop\\_api | image redis:8 → redis:9, label note → \\<b\\>x\\</b\\> \\| \\[a\\](b) `@all`<br>',
    ),
  )
  assert.ok(markdown.includes('````\n```\n# title\n````'))
})
