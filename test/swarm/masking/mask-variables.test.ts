import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createValueMasker, formatMaskedCommand } from '../../../source/swarm/masking/mask-variables.ts'

test('the output of a program has no values of variables and secrets', () => {
  const mask = createValueMasker({
    variables: ['mode=two words', 'STAGE=prod', 'API_TOKEN=abc123', 'QUOTED=say "hi"'],
    secrets: ['first line\nsecond line\n'],
  })
  const table = [
    ['"mode=two words",', '"mode=•••",'],
    ['"QUOTED=say \\"hi\\"",', '"QUOTED=•••",'],
    ['+ export UNKNOWN=value', '+ export UNKNOWN=•••'],
    ['sending abc123 to prod', 'sending ••• to prod'],
    ['second line', '•••'],
    ['node.role==worker com.docker.stack.namespace=shop', 'node.role==worker com.docker.stack.namespace=shop'],
  ]
  for (const [text = '', masked] of table) assert.equal(mask(text), masked)
})

test('a command has no values of variables and passwords', () => {
  const lines = [
    'service update --env-add level=hidden api',
    'service create -de level=hidden api',
    'service create --env=level=hidden api',
    'login -u ops -p hidden',
  ]
  for (const line of lines) {
    const masked = formatMaskedCommand(['docker', ...line.split(' ')])
    assert.equal(masked.replace(/"\S+MASKED\S+"/, 'hidden'), `docker ${line}`)
    assert.doesNotMatch(masked, /hidden/)
  }
})
