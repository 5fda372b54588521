import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { rebindKeys } from '../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { withUi } from '../../../source/dashboard/state/change-state.ts'
import { KEY_GROUP_TITLES } from '../../../source/dashboard/state/key-groups.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

const CUSTOM_KEYS = {
  bindings: rebindKeys(KEY_ACTIONS, { sort: ['Z'], help: ['f5', '!'], 'read-now': ['U'], inspect: [] }),
}

describe('custom keys', () => {
  test('replace the default keys', () => {
    assert.equal(appWith(wellReading, CUSTOM_KEYS).press('!').state.ui.navigation.isHelpOpen, true)
    assert.equal(appWith(wellReading, CUSTOM_KEYS).press('?').state.ui.navigation.isHelpOpen, false)
  })

  test('close the help that they opened', () => {
    assert.equal(appWith(wellReading, CUSTOM_KEYS).press('!', '!').state.ui.navigation.isHelpOpen, false)
  })

  test('appear in notices and on the connection screen', () => {
    assert.equal(appWith(wellReading, CUSTOM_KEYS).press('O').notice, 'Sort by a column first (Z)')
    const withoutSortKey = { bindings: rebindKeys(KEY_ACTIONS, { sort: [] }) }
    assert.equal(appWith(wellReading, withoutSortKey).press('O').notice, 'Sort by a column first')
    const failed = stateOf({
      settings: CUSTOM_KEYS,
      reading: null,
      link: { kind: 'failed', problem: { kind: 'refused', address: 'm1' }, since: NOW, retryAt: NOW + 4000 },
    })
    assert.match(frameOf(failed), /Retry in 4 s/)
    assert.match(frameOf(failed), /U retry now/)
  })

  test('appear in the key bar, which omits actions without a key', () => {
    const keyBar =
      frameOf(stateOf({ settings: CUSTOM_KEYS }))
        .split('\n')
        .at(-1) ?? ''
    assert.match(keyBar, / F5 help$/)
    assert.doesNotMatch(keyBar, /inspect/)
  })

  test('appear in the help, which lists every action that has a key', () => {
    const state = stateOf({ settings: CUSTOM_KEYS, columns: 200, rows: 200 })
    const frame = frameOf(withUi(state, { navigation: { ...state.ui.navigation, isHelpOpen: true, helpPage: 'list' } }))
    for (const title of Object.values(KEY_GROUP_TITLES)) assert.ok(frame.includes(`┃ ${title} `), title)
    assert.match(frame, /F5 ! +this help/)
    const withoutKey = CUSTOM_KEYS.bindings.filter(({ description }) => !frame.includes(description))
    assert.deepEqual(
      withoutKey.map(({ name }) => name),
      ['checks', 'inspect'],
    )
  })
})
