import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { textOfLine } from '../../../../source/dashboard/screens/inspect/document.ts'
import { unfoldedLines } from '../../../../source/dashboard/screens/inspect/document-lines.ts'
import { documentText } from '../../../../source/dashboard/screens/inspect/document-text.ts'
import { type DocumentView, maskDocument } from '../../../../source/dashboard/screens/inspect/mask-document.ts'
import type { ObjectKind } from '../../../../source/swarm/api/references.ts'
import { MASK } from '../../../../source/swarm/masking/masking.ts'
import { seeded } from '../../../helpers/properties.ts'

const masked = (kind: ObjectKind, raw: unknown, isRevealed = false) =>
  maskDocument(raw, { kind, format: 'yaml', isRevealed })

test('the value of a variable is masked, but not its name', () => {
  const { value, maskedCount: count } = masked('task', {
    Spec: { ContainerSpec: { Env: ['A=1', 'B=x=y', 'C', '=d'] } },
  })
  assert.deepEqual(value, { Spec: { ContainerSpec: { Env: [`A=${MASK}`, `B=${MASK}`, 'C', `=${MASK}`] } } })
  assert.equal(count, 3)
})

test('options and labels are masked if their names are secret or their values contain a password', () => {
  const LogDriver = {
    Name: 'splunk',
    Options: { 'splunk-token': 'abc', 'splunk-url': 'https://me:pw@logs.example.com', mode: 'x' },
  }
  const Labels = { 'traefik.auth.password': 'pw', tier: 'front', API_KEY: 'k', 'registry.auth': 'true' }
  assert.deepEqual(masked('service', { LogDriver, Labels }).value, {
    LogDriver: {
      Name: 'splunk',
      Options: { 'splunk-token': MASK, 'splunk-url': `https://me:${MASK}@logs.example.com`, mode: 'x' },
    },
    Labels: { 'traefik.auth.password': MASK, tier: 'front', API_KEY: MASK, 'registry.auth': 'true' },
  })
  assert.deepEqual(masked('volume', { Options: { o: 'addr=10.0.0.1,username=me,password=pw,rw' } }).value, {
    Options: { o: `addr=10.0.0.1,username=me,password=${MASK}` },
  })
})

test('names of secrets and public keys are not masked', () => {
  const raw = { Secrets: [{ SecretID: 'abc', SecretName: 'db' }], TLSInfo: { CertIssuerPublicKey: 'MFk' } }
  assert.deepEqual(masked('service', raw).value, raw)
})

test('join tokens can be revealed, but the content of a secret cannot', () => {
  const JoinTokens = { Worker: 'SWMTKN-1-a', Manager: 'SWMTKN-1-b' }
  assert.deepEqual(masked('swarm', { JoinTokens }).value, { JoinTokens: { Worker: MASK, Manager: MASK } })
  assert.deepEqual(masked('swarm', { JoinTokens }, true).value, { JoinTokens })
  assert.deepEqual(masked('secret', { Spec: { Data: 'aGk=' } }, true).value, { Spec: { Data: MASK } })
})

test('the content of a config is decoded in YAML if it is text', () => {
  const config = (Data: string) => ({ Spec: { Name: 'conf', Data } })
  const yaml = (Data: string) => documentText(config(Data), { kind: 'config', format: 'yaml', isRevealed: false })
  const encode = (bytes: string | Buffer) => Buffer.from(bytes).toString('base64')
  assert.equal(
    yaml(encode('listen 80;\n\troot /;\n')),
    '# config conf\nSpec:\n  Name: conf\n  Data: |  # decoded from base64\n    listen 80;\n    \troot /;\n',
  )
  const picture = encode(Buffer.from([0x89, 0x50, 0, 0xff]))
  assert.equal(yaml(picture), `# config conf\nSpec:\n  Name: conf\n  Data: ${picture}\n`)
  assert.match(
    documentText(config(encode('hi')), { kind: 'config', format: 'json', isRevealed: false }),
    /"Data": "aGk="/,
  )
})

test('a document with 20,000 levels is cut off after 60', () => {
  let deep: unknown = 'end'
  for (let level = 0; level < 20_000; level++) deep = [deep]
  const text = documentText({ deep }, { kind: 'node', format: 'yaml', isRevealed: false })
  assert.match(text, /more than 60 levels deep/)
})

/** UUIDs, which no other text contains by chance. */
const secret = fc.uuid()
const spec = fc.record({
  ContainerSpec: fc.record({
    Image: fc.string(),
    Env: fc.array(
      fc.tuple(fc.stringMatching(/^[A-Z_]{1,8}$/), secret).map(pair => pair.join('=')),
      { minLength: 1 },
    ),
  }),
  LogDriver: fc.record({
    Options: fc.dictionary(fc.stringMatching(/^([a-z]{1,5}-)?(token|password|secret|key)$/), secret),
  }),
  Labels: fc.dictionary(fc.stringMatching(/^([a-z]{1,5}\.)?(Token|PASSWORD|Secret|key)$/), secret),
})
const secretsOf = (object: unknown): readonly string[] =>
  JSON.stringify(object).match(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g) ?? []

test('masked values are in no line and no copy, neither in YAML nor in JSON', async () => {
  await fc.assert(
    fc.property(spec, spec, (TaskTemplate, Before) => {
      const object = { ID: 'abc', Spec: { Name: 'api', TaskTemplate }, PreviousSpec: { TaskTemplate: Before } }
      const secrets = secretsOf(object)
      assert.ok(secrets.length > 0)
      for (const kind of ['service', 'task', 'node', 'config', 'secret'] as const) {
        for (const format of ['yaml', 'json'] as const) {
          const view: DocumentView = { kind, format, isRevealed: false }
          const lines = unfoldedLines(object, view)
          const written = [
            documentText(object, view),
            ...lines.map(textOfLine),
            ...lines.map(({ path }) => documentText(object, view, path)),
          ].join('\n')
          assert.ok(!secrets.some(value => written.includes(value)))
          const revealed = documentText(object, { ...view, isRevealed: true })
          assert.ok(secrets.every(value => revealed.includes(value)))
        }
      }
    }),
    seeded(60),
  )
})

test('a value that the error of a task quotes is masked', () => {
  const { value } = masked('task', { Status: { Err: 'invalid environment variable: =hunter2' } })
  assert.deepEqual(value, { Status: { Err: `invalid environment variable: ${MASK}` } })
})
