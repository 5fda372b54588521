import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readDockerConfig } from '../../../source/engine/endpoints/docker-config.ts'
import { dockerConfig } from '../../helpers/docker-cli/docker-config.ts'

for (const [text, currentContext, problem] of [
  ['{"currentContext":"c"}', 'c', ''],
  ['{"CURRENTCONTEXT":"c"}', 'c', ''],
  ['{"currentContext":"a","currentcontext":"c"}', 'c', ''],
  ['{"text":"}","currentContext":"c"}}', 'c', ''],
  ['{"currentContext":null}', '', ''],
  ['', '', ''],
  ['\n', '', ''],
  ['null', '', ''],
  ['{', '', 'it is not JSON'],
  ['"c"', '', 'it is not a JSON object'],
  ['\ufeff{}', '', "it begins with a byte-order mark, which docker can't read; save it as plain UTF-8"],
  ['{"currentContext":7}', '', 'currentContext is not a text'],
  ['{"currentContext":"c","HttpHeaders":{"X-One":1}}', 'c', 'HttpHeaders may only contain texts'],
] as const) {
  test(`config.json ${JSON.stringify(text)}`, async context => {
    const config = await readDockerConfig(await dockerConfig(context, { 'config.json': text }))
    assert.equal(config.currentContext, currentContext)
    assert.equal(config.warning === '', problem === '')
    assert.ok(config.warning.includes(problem), config.warning)
  })
}
