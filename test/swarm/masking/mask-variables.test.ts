import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listSecretValues } from '../../../source/swarm/masking/find-passwords.ts'
import { formatMaskedCommand } from '../../../source/swarm/masking/format-masked-command.ts'
import { createOutputMasker } from '../../../source/swarm/masking/mask-output.ts'
import { createValueMasker, NO_KNOWN_VALUES } from '../../../source/swarm/masking/mask-variables.ts'

test('the output of a program has no values of variables and secrets', () => {
  const mask = createValueMasker({
    variables: ['mode=two words', 'STAGE=prod', 'API_TOKEN=abc123', 'QUOTED=say "hi"'],
    secrets: ['first line\nsecond line\n', 'a&b<c', 'postgres'],
    names: new Set(['postgres']),
  })
  const table = [
    ['"mode=two words",', '"mode=•••",'],
    ['"QUOTED=say \\"hi\\"",', '"QUOTED=•••",'],
    ['+ export UNKNOWN=value', '+ export UNKNOWN=•••'],
    ['sending abc123 to prod', 'sending ••• to prod'],
    ['second line', '•••'],
    ['"a\\u0026b\\u003cc"', '"•••"'],
    ['postgres:16 PASSWORD=postgres', 'postgres:16 PASSWORD=•••'],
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

const maskOutput = (words: readonly string[], output: string) => createOutputMasker(words, NO_KNOWN_VALUES)(output)

test('all that a command hides is hidden in its output, also without the option before it', () => {
  const table = [
    ['docker', 'service', 'create', 'redis', 'redis-server', '--requirepass', 'hidden'],
    ['docker', 'service', 'create', 'redis', 'redis-cli', '-a', 'hidden'],
    ['docker', 'service', 'create', 'redis', 'redis-cli', '-a', 'hidden words'],
    ['docker', 'service', 'create', 'mysql', 'mysqldump', '-phidden'],
    ['docker', 'service', 'update', '--health-cmd', 'redis-cli -a hidden ping', 'cache'],
    ['docker', 'service', 'update', '--args=--requirepass hidden', 'cache'],
    ['docker', 'service', 'update', '--env-add', '=hidden', 'cache'],
    ['docker', 'service', 'update', '--label-add', 'db.password=hidden', 'cache'],
    ['docker', 'login', '-p', 'hidden'],
    ['env', 'DB_PW=hidden', './deploy.sh'],
    ['sh', '-c', 'set -x; docker service create --health-cmd "redis-cli -a hidden" redis'],
    ['sh', '-c', 'echo hidden | docker secret create key -'],
  ]
  for (const words of table) {
    assert.doesNotMatch(formatMaskedCommand(words), /hidden/)
    const value = words.includes('hidden words') ? 'hidden words' : 'hidden'
    assert.equal(maskOutput(words, `    "${value}",`), '    "•••",', words.join(' '))
  }
  const words = ['docker', 'service', 'update', '--health-cmd', 'check -k word', '-e', 'level=two', 'api']
  assert.equal(
    maskOutput(words, '+ docker --health-cmd check -k word -e level=two'),
    '+ docker --health-cmd ••• -e level=•••',
  )
})

test('the passwords of a script are hidden in all lines once one line reveals them', () => {
  const table = [
    ['+ echo swordfish\n+ DB_PASSWORD=swordfish', '+ echo •••\n+ DB_PASSWORD=•••'],
    ['+ tool -p S3cret!x\nlogin with S3cret!x', '+ tool -p •••\nlogin with •••'],
    ['  - --requirepass\n  - "abc"\n  - x', '  - --requirepass\n  - "•••"\n  - x'],
    ['- redis-cli\n- -a\n- swordfish\nswordfish', '- redis-cli\n- -a\n- •••\n•••'],
    ['  "--token",\n  "a\\u0026b"\n]', '  "--token",\n  "•••"\n]'],
    ['+ tool -password abc', '+ tool -password •••'],
    ['\u001b[1mpassword\u001b[0m: hunter2', 'password: •••'],
    ['-----BEGIN PRIVATE KEY-----\nMIIEvQ\n-----END PRIVATE KEY-----\ndone', '•••\ndone'],
  ]
  for (const [output = '', masked] of table) assert.equal(maskOutput(['./deploy.sh'], output), masked)
})

test('ordinary output stays as it is', () => {
  const output = `+ mkdir -p build
+ docker compose -p shop config
+ docker stack deploy -c stack.yml --with-registry-auth shop2go
+ docker service create -p 8080:80 -p published=53,target=53 -w /srv --secret key1234 --name web nginx
+ docker ps -a | grep -w web
+ ssh -p 2222 ops@m1
+ ./deploy.sh -p prod1 | tee -a deploy2.log | grep -w api2
+ cp -a Conf/V2.old x
- --name
- web2
+ find . -path ./build -prune
Creating secret shop_db_password
failed to update secret shop_key: Error response from daemon: only updates to Labels are allowed`
  assert.equal(maskOutput(['./deploy.sh'], output), output)
})

test('only those variables of the user are secret whose names and values suggest it', () => {
  const harmless = {
    PWD: '/work/shop',
    HOME: 'no-secret',
    USE_TOKEN: 'true',
    KEY: 'zone',
    XDG_SESSION_CLASS: 'user',
    API_TOKEN: undefined,
  }
  assert.deepEqual(listSecretValues({ ...harmless, CI_JOB_TOKEN: 'abc1', DB_PW: 'swordfish' }), ['abc1', 'swordfish'])
})
