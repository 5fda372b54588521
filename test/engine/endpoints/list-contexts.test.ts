import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { listContexts } from '../../../source/engine/endpoints/list-contexts.ts'
import { contextFiles, contextId, dockerConfig } from '../../helpers/docker-cli/docker-config.ts'

async function listIn(context: TestContext, files: Readonly<Record<string, string>>, env: Record<string, string> = {}) {
  const folder = await dockerConfig(context, files)
  const listed = await listContexts({ env: { DOCKER_CONFIG: folder, ...env }, home: '/nowhere' })
  return listed.map(one => ({ ...one, problem: one.problem.replaceAll(folder, 'DOCKER') }))
}

const TWO_CONTEXTS = {
  ...contextFiles('there', 'ssh://ops@there', 'the other one'),
  ...contextFiles('here', 'unix:///here.sock'),
}

test('The default context comes first, then the others by name', async context => {
  const listed = await listIn(context, TWO_CONTEXTS)
  assert.deepEqual(
    listed.map(({ name, endpoint, isCurrent }) => [name, endpoint, isCurrent]),
    [
      ['default', 'unix:///var/run/docker.sock', true],
      ['here', 'unix:///here.sock', false],
      ['there', 'ssh://ops@there', false],
    ],
  )
  assert.equal(listed[2]?.description, 'the other one')
  assert.deepEqual([...new Set(listed.map(({ problem }) => problem))], [''])
})

test('Without a store only the default context is listed', async context => {
  assert.deepEqual(
    (await listIn(context, {})).map(({ name }) => name),
    ['default'],
  )
})

test('The current context is that of the docker CLI', async context => {
  const currentOf = async (files: Record<string, string>, env: Record<string, string> = {}) =>
    (await listIn(context, { ...TWO_CONTEXTS, ...files }, env)).filter(one => one.isCurrent).map(({ name }) => name)
  assert.deepEqual(await currentOf({ 'config.json': '{"currentContext":"there"}' }), ['there'])
  assert.deepEqual(await currentOf({ 'config.json': '{"currentContext":"there"}' }, { DOCKER_CONTEXT: 'here' }), [
    'here',
  ])
  assert.deepEqual(await currentOf({}, { DOCKER_HOST: 'tcp://elsewhere', DOCKER_CONTEXT: 'here' }), ['default'])
  assert.deepEqual(await currentOf({ 'config.json': '{' }), ['default'])
  assert.deepEqual(await currentOf({ 'config.json': '{"currentContext":"gone"}' }), [])
})

test('Broken contexts are listed with their problem', async context => {
  const id = contextId('torn')
  const listed = await listIn(context, {
    ...TWO_CONTEXTS,
    [`contexts/meta/${id}/meta.json`]: '{"Name": "to',
    'contexts/meta/empty/nothing': '',
    'contexts/meta/nameless/meta.json': '{}',
    ...contextFiles('secure', 'tcp://m1:2376'),
    [`contexts/tls/${contextId('secure')}/docker/ca.pem`]: 'no PEM',
    ...contextFiles('odd', 'npipe://hole'),
    [`contexts/meta/${contextId('kube')}/meta.json`]: '{"Name":"kube","Endpoints":{"kubernetes":{}}}',
  })
  const problems = Object.fromEntries(listed.map(({ name, problem }) => [name, problem]))
  assert.equal(problems.default, '')
  assert.equal(problems.here, '')
  assert.match(problems[id.slice(0, 12)] ?? '', /^Can't use it: DOCKER\/contexts.*meta\.json: it is not JSON$/)
  assert.match(problems.empty ?? '', /meta\.json: no such file$/)
  assert.match(problems.nameless ?? '', /contains no name$/)
  assert.match(problems.secure ?? '', /TLS certificates in DOCKER/)
  assert.match(problems.odd ?? '', /npipe:\/\/ doesn't work here/)
  assert.match(problems.kube ?? '', /has no Docker engine/)
})

test('The host of a broken context is listed without its password', async context => {
  const [, broken] = await listIn(context, contextFiles('broken', 'http://ops:secret@m1/base'))
  assert.equal(broken?.endpoint, 'http://ops:…@m1/base')
  assert.match(broken.problem, /use tcp:\/\/ops:…@m1\/base$/)
})
