import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compilePattern } from '../../../source/simulator/engine-api/patterns.ts'

test('patterns match like regular expressions', () => {
  const table = {
    '': ['', 'web.1'],
    web: ['web', 'my-web.1'],
    '^web': ['web.1'],
    web$: ['my-web'],
    '^/?web\\.[12]$': ['web.1', '/web.2'],
    'w.b': ['wxb', 'w.b'],
    '^(web|api)\\.\\d+$': ['web.1', 'api.22'],
    'web|api': ['web', 'api-2'],
    '^a+b*c?$': ['a', 'aab', 'abc'],
    '^a{2}$': ['aa'],
    '^a{2,3}$': ['aa', 'aaa'],
    '^(ab){2,}$': ['abab', 'ababab'],
    '^[^a-z]+$': ['1-2'],
    '^(?:a|b)*?$': ['', 'abba'],
    '(?i)^WEB$': ['web', 'Web'],
    'a-b_c/d': ['a-b_c/d'],
    é$: ['café'],
  }
  const texts = [...new Set(Object.values(table).flat())]
  for (const [pattern, matching] of Object.entries(table)) {
    const matches = compilePattern(pattern)
    const script = pattern.replace('(?i)', '')
    const isMatch = (text: string) => new RegExp(script, pattern.startsWith('(?i)') ? 'iu' : 'u').test(text)
    assert.deepEqual(texts.filter(matches), texts.filter(isMatch), pattern)
    for (const text of matching) assert.ok(matches(text), `${pattern} ${text}`)
  }
})

for (const [pattern, matching, other] of [
  ['ingres{1}s', 'ingress', 'ingres'],
  ['\\bweb\\b', 'shop-web.1', 'shop_web.1'],
  ['^(?P<stack>shop)_', 'shop_web', 'workshop_web'],
  ['\\.[[:digit:]]\\z', 'web.1', 'web.12'],
  ['shop_(?i:WEB)', 'shop_web', 'SHOP_web'],
  ['\\Qweb.1\\E', 'web.1', 'web-1'],
  ['^((a+)+b)+$', 'aabab', 'aaba'],
] as const) {
  test(`${pattern} matches ${matching} and not ${other}, as in Go`, () => {
    assert.deepEqual([matching, other].filter(compilePattern(pattern)), [matching])
  })
}

test('an invalid pattern matches nothing', () => {
  for (const pattern of ['*web', '[', 'web(', 'web)', 'a**', 'a{3,2}', '\\', '[z-a]', '(?=web)', '\\q', '+']) {
    for (const text of ['', 'web', pattern]) assert.equal(compilePattern(pattern)(text), false, pattern)
  }
})

test('patterns that would backtrack without end, or are too long, do not match', () => {
  const text = `${'a'.repeat(100)}!`
  const patterns = ['^(a+)+$', '^(a|a)*$', '^(a*)*b', `^${'.*'.repeat(498)}b$`, '^(a{0,1000}){1000}$']
  const longPatterns = ['('.repeat(4_000), '['.repeat(15_000), 'a'.repeat(12_000)]
  for (const pattern of [...patterns, ...longPatterns]) {
    assert.equal(compilePattern(pattern)(text), false, pattern)
  }
  assert.equal(compilePattern('a'.repeat(1_000))('a'.repeat(1_000)), true)
  assert.equal(compilePattern('a'.repeat(1_001))('a'.repeat(1_001)), false)
})
