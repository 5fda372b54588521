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
    'service create redis redis-server --requirepass hidden',
  ]
  for (const line of lines) {
    const masked = formatMaskedCommand(['docker', ...line.split(' ')])
    assert.equal(masked.replace(/"\S+MASKED\S+"/, 'hidden'), `docker ${line}`)
    assert.doesNotMatch(masked, /hidden/)
  }
})

test('a command has no passwords in the arguments of a container', () => {
  const words = ['--args', '--requirepass pw12345', '--health-cmd=curl -u admin:pw12345 localhost', 'cache']
  const masked = formatMaskedCommand(['docker', 'service', 'update', ...words])
  assert.match(masked, /^docker service update --args .*--health-cmd=.* cache$/)
  assert.doesNotMatch(masked, /pw12345/)
})

test('an ordinary command stays as it is', () => {
  for (const line of [
    'stack deploy --with-registry-auth --prune -c stack.yml shop',
    'stack deploy -c stack.yml --with-registry-auth shop2go',
    'service update --secret-add db_password --publish-add 8080:80 --image registry.local:5000/api:2.0 api',
    'service create -p 80:80 -u 1000 --secret key1234 --name web nginx',
  ])
    assert.equal(formatMaskedCommand(['docker', ...line.split(' ')]), `docker ${line}`)
})
