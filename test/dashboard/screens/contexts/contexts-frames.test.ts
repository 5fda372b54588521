import { test } from 'node:test'
import type { ListedContext } from '../../../../source/swarm/connection/docker-context.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'

process.env.TZ = 'UTC'

const context = (name: string, fields: Partial<ListedContext> = {}): ListedContext => ({
  name,
  description: '',
  endpoint: `ssh://ops@${name}`,
  isCurrent: false,
  problem: '',
  ...fields,
})

const defaultOnly = [context('default', { endpoint: 'unix:///var/run/docker.sock', isCurrent: true })]
const CONTEXT_LISTS: Readonly<Record<string, readonly ListedContext[] | null>> = {
  'contexts-none-yet': null,
  'contexts-one': defaultOnly,
  contexts: [
    ...defaultOnly,
    context('prod', { description: 'the real one' }),
    context('4f2a', {
      endpoint: '',
      problem: "Can't use it: /home/me/.docker/contexts/meta/4f2a/meta.json is not JSON",
    }),
    context(`long-${'x'.repeat(200)}`),
    context('日本語', { description: 'a\u001b[31mred' }),
  ],
}

const expectAtSize = createFrameCheck({ both: ['contexts'] })

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
  [200, 50],
] as const) {
  for (const [name, list] of Object.entries(CONTEXT_LISTS)) {
    test(`${name} at ${columns}x${rows}`, () => {
      const state = stateOf({
        columns,
        rows,
        settings: { source: { kind: 'engine', name: 'prod (ssh://ops@prod)', context: 'prod' } },
        view: { screen: { kind: 'contexts' }, focus: 'contexts' },
        change: { contexts: { list, isRequesting: list === null, requestedAt: 0 } },
      })
      expectAtSize(name, state)
    })
  }
}
