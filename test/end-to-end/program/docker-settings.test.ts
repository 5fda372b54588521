import assert from 'node:assert/strict'
import { test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { dockerConfig } from '../../helpers/docker-cli/docker-config.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'

test('status and the dashboard warn about an invalid config.json of docker', async context => {
  const { endpoint } = await startFakeEngine(context)
  const folder = await dockerConfig(context, { 'config.json': '{' })
  const env = { DOCKER_CONFIG: folder, DOCKER_HOST: endpoint.name }
  const warning = `${folder}/config.json is not used: it is not JSON;`

  const { out, error } = await swarmtop(['status'], { env }).run()
  assert.match(out, /Engine 28\.2\.2/)
  assert.ok(error.startsWith(`swarmtop: ${warning}`))
  assert.equal(error.split('\n').length, 2)

  const dashboard = swarmtop([], { env }).open(context)
  await dashboard.waitForScreen(screen => dashboard.isAlternateScreen() && screen.includes(warning))
})

test('neither secret headers nor answers are printed with DEBUG=*', async context => {
  const tokens: unknown[] = []
  const { endpoint } = await startFakeEngine(context, {
    '/info': ({ headers }, response) => {
      tokens.push(headers['x-token'])
      response.writeHead(500).end()
    },
  })
  const env = { DEBUG: '*', DOCKER_CUSTOM_HEADERS: 'x-token=secret', DOCKER_HOST: endpoint.name }
  const { out, error } = await swarmtop(['status'], { env }).run()
  assert.equal(tokens[0], 'secret')
  assert.doesNotMatch(error, /modem/)
  assert.doesNotMatch(out + error, /secret/)
})
