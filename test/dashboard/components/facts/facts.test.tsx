import assert from 'node:assert/strict'
import { test } from 'node:test'
import { commandLine, type Fact, fact, heading, meter } from '../../../../source/dashboard/components/facts/fact.ts'
import { describeWholeFact, Facts, useIsCut } from '../../../../source/dashboard/components/facts/facts.tsx'
import { Panel, useFooter } from '../../../../source/dashboard/components/panel.tsx'
import { span } from '../../../../source/text/row.ts'
import { apiNode } from '../../../helpers/builders/api.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { renderLines } from '../../../helpers/rendering/render-component.tsx'

const linesOf = (rows: readonly Fact[], columns = 60) =>
  renderLines(<Facts rows={rows} idOf={({ id }) => id} />, { columns })

/** 49 cells, with its label. */
const FIX: Fact = { id: 'fix', label: 'fix', ...commandLine('Run ', 'docker service update --force shop_proxy') }

test('texts start in one column, and a heading starts in the column of the labels', () => {
  const facts = [heading('Machine'), fact('OS', span('linux')), fact('address', span('10.0.0.4'))]
  assert.deepEqual(linesOf(facts), ['  Machine', '  OS       linux', '  address  10.0.0.4'])
})

test('facts without labels have no column for them', () => {
  assert.deepEqual(linesOf([fact('', span('Never updated'))]), ['  Never updated'])
})

test('a long label is cut before its value gets fewer than 12 cells', () => {
  const facts = [fact('heartbeat period', span('5 s, at most'))]
  assert.deepEqual(linesOf(facts, 32), ['  heartbeat period  5 s, at most'])
  assert.deepEqual(linesOf(facts, 31), ['  heartbe… period  5 s, at most'])
})

test('only the shares 0 and 1 look empty and full', () => {
  assert.deepEqual(linesOf([0, 0.01, 0.99, 1].map(share => fact('', meter(share)))), [
    '  ··········',
    '  ■·········',
    '  ■■■■■■■■■·',
    '  ■■■■■■■■■■',
  ])
})

test('a command that does not fit is reduced to its start', () => {
  assert.deepEqual(linesOf([FIX], 51), ['  fix  Run docker service update --force shop_proxy'])
  assert.deepEqual(linesOf([FIX], 50), ['  fix  Run docker service update --force …'])
})

test('a line that does not fit loses the domain of a node only on a page with node names', () => {
  const node = 'w1.eu-central.example.com'
  const state = stateOf({
    reading: { nodes: [apiNode({ name: node }), apiNode({ name: 'w2.eu-central.example.com' })] },
  })
  const rows = [fact('', span(`${node} is down`))]
  const lineOf = (hasNodeNames: boolean) =>
    renderLines(<Facts rows={rows} idOf={({ id }) => id} hasNodeNames={hasNodeNames} />, { state, columns: 30 })[0]
  assert.equal(lineOf(true), '  w1 is down')
  assert.equal(lineOf(false), '  w1.eu-central.example.com i…')
})

function WholeFact({ selected }: { readonly selected: Fact }) {
  const footer = useFooter(useIsCut([selected])(selected) ? describeWholeFact(selected) : [])
  return <Panel width={60} title="Details" footer={footer} />
}

/** `columns`: the width of the panel, with its border. */
const footerOf = (selected: Fact, columns: number) =>
  renderLines(<WholeFact selected={selected} />, { columns }).slice(2)

test('the selected fact is repeated in the footer only if its line is cut', () => {
  assert.deepEqual(footerOf(FIX, 55), [])
  assert.deepEqual(footerOf(FIX, 54), [' Run', ' $ docker service update --force shop_proxy'])
})

test('the text of a fact takes at most four rows of the footer', () => {
  const footer = footerOf(fact('error', span('no suitable node '.repeat(10))), 20)
  assert.equal(footer.length, 4)
  assert.equal(footer[0], ' no suitable node')
  assert.match(footer[3], /…$/)
})
