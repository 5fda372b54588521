import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { describe, test } from 'node:test'
import { readLogin } from '../../../source/engine/registry/read-login.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const HUB = 'https://index.docker.io/v1/'
const entry = login => ({ auth: Buffer.from(login).toString('base64') })

/** Returns the decoded header, or the reason why there is none. `helpers`: shell scripts by name. */
async function read(t, config, { image = 'reg.example:5000/api:1', helpers = {}, env = {} } = {}) {
  const folder = temporaryFolder(t)
  if (config !== null)
    writeFileSync(join(folder, 'config.json'), typeof config === 'string' ? config : JSON.stringify(config))
  for (const [name, script] of Object.entries(helpers))
    writeFileSync(join(folder, `docker-credential-${name}`), `#!/bin/sh\n${script}\n`, { mode: 0o700 })
  const PATH = [folder, process.env.PATH].join(delimiter)
  const login = await readLogin(image, { DOCKER_CONFIG: folder, PATH, ...env }, t.signal)
  if (!login.ok) return login.text
  assert.match(login.credentials, /^(?:[\w-]{2}[\w=-]{2})+$/, 'base64url with padding')
  return JSON.parse(Buffer.from(login.credentials, 'base64url').toString())
}

describe('a login in config.json', () => {
  for (const [key, image, serveraddress] of [
    ['reg.example:5000', 'reg.example:5000/team/api:1', 'reg.example:5000'],
    ['https://reg.example/v2/', 'reg.example/api', 'reg.example'],
    ['localhost', 'localhost/api', 'localhost'],
    [HUB, 'team/api:1', HUB],
    [HUB, 'api:1.5', HUB],
    [HUB, 'index.docker.io/team/api', HUB],
  ]) {
    test(`for ${key} fits ${image}`, async t => {
      const auths = { 'other.example': entry('a:b'), [key]: entry('ops:pä:ss>>>???') }
      assert.deepEqual(await read(t, { auths }, { image }), { username: 'ops', password: 'pä:ss>>>???', serveraddress })
    })
  }

  test('never goes to another registry', async t => {
    const auths = { 'reg.example': entry('a:b'), [HUB]: entry('a:b'), 'reg.example:5000': {} }
    assert.equal(await read(t, { auths }), 'you have none: run docker login reg.example:5000')
    assert.equal(await read(t, null, { image: 'team/api' }), 'you have none: run docker login')
  })

  test('may be a token, and yields to DOCKER_AUTH_CONFIG', async t => {
    const config = { auths: { 'reg.example:5000': { identitytoken: 'token' } } }
    assert.equal((await read(t, config)).identitytoken, 'token')
    const env = { DOCKER_AUTH_CONFIG: JSON.stringify({ auths: { 'reg.example:5000': entry('ci:job') } }) }
    assert.equal((await read(t, config, { env })).username, 'ci')
  })

  test('is not quoted if the file is broken', async t => {
    assert.match(await read(t, '{"auths": hunter2}'), /^\S+config\.json can't be read: it is not JSON$/)
  })
})

describe('a credential helper', () => {
  const helpers = {
    own: `echo noise >&2; echo "{\\"Username\\":\\"$1 $(cat)$GPG_TTY\\",\\"Secret\\":\\"hunter2\\"}"`,
    token: `echo '{"Username":"<token>","Secret":"refresh"}'`,
    empty: 'echo credentials not found in native keychain; exit 1',
    broken: 'echo hunter2; exit 1',
  }
  const serveraddress = 'reg.example:5000'
  const auths = { [serveraddress]: entry('old:old') }

  for (const [config, expected] of [
    [{ credsStore: 'token' }, { identitytoken: 'refresh', serveraddress }],
    [
      { credsStore: 'token', credHelpers: { [serveraddress]: 'own' } },
      { username: `get ${serveraddress}`, password: 'hunter2', serveraddress },
    ],
    [
      { credsStore: 'token', credHelpers: { [serveraddress]: '' } },
      { username: 'old', password: 'old', serveraddress },
    ],
    [{ credsStore: 'empty' }, 'you have none: run docker login reg.example:5000'],
    [{ credsStore: 'absent' }, 'docker-credential-absent is not in the PATH: install it'],
    [{ credsStore: 'broken' }, 'docker-credential-broken failed: try docker login in another terminal'],
  ]) {
    test(JSON.stringify(config), async t => {
      assert.deepEqual(await read(t, { ...config, auths }, { helpers, env: { GPG_TTY: '/dev/pts/1' } }), expected)
    })
  }
})
