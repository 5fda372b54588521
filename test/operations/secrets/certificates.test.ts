import assert from 'node:assert/strict'
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { test } from 'node:test'
import { findCertificateRisks } from '../../../source/operations/secrets/certificates.ts'
import { defineSecretCreation, toSecretContent } from '../../../source/operations/secrets/create-secret.ts'
import { createAuthority, createOtherFiles } from '../../helpers/servers/certificates.ts'

const authority = createAuthority()
const { cert, key } = authority.sign('DNS:shop.example')
const encrypt = type => createPrivateKey(key).export({ type, format: 'pem', cipher: 'aes-128-cbc', passphrase: 'x' })
const FILES = {
  cert,
  key,
  ...createOtherFiles({ cert, key }),
  both: key + cert,
  bundle: authority.cert + cert,
  locked: encrypt('pkcs8'),
  lockedOld: encrypt('sec1'),
  lockedWindows: `\ufeff${encrypt('sec1').replaceAll('\n', '\r\n')}`,
  derCert: new X509Certificate(cert).raw,
  derKey: createPrivateKey(key).export({ type: 'pkcs8', format: 'der' }),
  derKeyOld: createPrivateKey(key).export({ type: 'sec1', format: 'der' }),
  token: '0123456789abcdef',
}

for (const [files, ...expected] of [
  ['cert=cert key=key'],
  ['cert=key key=cert', 'cert gets a private key, not a certificate', 'key gets a certificate, not a key'],
  ['cert=bundle key=key', 'The chain in cert must begin with the certificate for the key in key'],
  ['site.crt_v2=request', 'site.crt_v2 gets a signing request, not a certificate'],
  ['privkey.pem=request', 'privkey.pem gets a signing request, not a key'],
  ...['locked', 'lockedOld', 'lockedWindows'].map(file => [
    `key=${file}`,
    'key gets an encrypted key: the program needs its passphrase',
  ]),
  ['api.crt=cert api.key=locked', 'api.key gets an encrypted key: the program needs its passphrase'],
  ['api_tls_key=cert', 'api_tls_key gets a certificate, not a key'],
  ['keycloak_cert=key', 'keycloak_cert gets a private key, not a certificate'],
  ['cert=derCert', 'cert gets a certificate in DER format: most programs need PEM'],
  ['key=derKey', 'key gets a private key in DER format: most programs need PEM'],
  ['key=derKeyOld', 'key gets a private key in DER format: most programs need PEM'],
  ['ca_cert=bundle cert=cert key=key'],
  ['trusted_certs=bundle root_ca.crt=derCert'],
  ['cert=both key=both'],
  ['keystore=store key=store cert=store key_store=cert'],
  ['api_key=token key=token ssh_key=locked jwt_key=derKey public_key=cert'],
  ['cert_key=key valkey_cert=cert valkey_tls=cert'],
  ['keystone_cert=cert monkey_tls.crt=cert certbot_account=key concert_private=key'],
  ['public.crt=key', 'public.crt gets a private key, not a certificate'],
  ['myapp_server_key=cert', 'myapp_server_key gets a certificate, not a key'],
  ['cert.der=derCert cert_request=request'],
])
  test(`${files}: ${expected[0] ?? 'no warning'}`, () => {
    const rotation = files.split(' ').map(pair => {
      const [name, file] = pair.split('=')
      return { content: toSecretContent(FILES[file]), versions: { named: { id: name, name } } }
    })
    const risks = findCertificateRisks(rotation, { services: [], snapshot: { takenAt: 0 } })
    assert.deepEqual(
      risks.map(({ text }) => text),
      expected,
    )
  })

const withoutLine = (pem, index) => pem.trimEnd().split('\n').toSpliced(index, 1).join('\n')

for (const [name, content, damaged] of [
  ['a certificate without a line', withoutLine(cert, 3), 'certificate'],
  ['a certificate without its first line', withoutLine(cert, 0), 'certificate'],
  ['a certificate without its last line', withoutLine(cert, -1), 'certificate'],
  ['a certificate in one line', cert.replaceAll('\n', ''), 'certificate'],
  ['a chain with a damaged end', cert + withoutLine(authority.cert, 2), 'certificate'],
  ['a chain without a line break between its certificates', cert.trimEnd() + authority.cert, 'certificate'],
  ['a key without a line', cert + withoutLine(key, 2), 'private key'],
  ['a key with spaces for line breaks', key.replaceAll('\n', ' '), 'private key'],
  ['a key with escaped line breaks', key.replaceAll('\n', '\\n'), 'private key'],
  ['a chain whose first certificate has no last line', `${withoutLine(cert, -1)}\n${authority.cert}`, 'certificate'],
  ['an encrypted key in one line', FILES.locked.replaceAll('\n', ''), 'private key'],
  ['a certificate in one line after spaces', `  ${cert.replaceAll('\n', ' ')}`, 'certificate'],
  ['a key in .env', `KEY="${key.trimEnd()}"\n`],
  ['a key in TOML', `key = """\n${key.trimEnd()}"""\n`],
  ['a certificate in XML', `<cert>${cert.trimEnd()}</cert>`],
  ['a key from Windows', `\ufeff${key.replaceAll('\n', '\r\n')}`],
  ['a certificate with a description and no final line break', `subject=CN=shop\n${cert.trimEnd()}`],
  ['a key in JSON', JSON.stringify({ private_key: key })],
  ['a key in YAML', `key: |\n${key.replace(/^/gm, '  ')}`],
  ...Object.entries(FILES).map(([file, whole]) => [`the file "${file}"`, whole]),
])
  test(`${name} is ${damaged ? 'damaged' : 'not damaged'}`, () => {
    const texts = defineSecretCreation('secret')
      .consequences({ name: 'tls', content: toSecretContent(content), files: [] })
      .filter(({ kind }) => kind === 'wrong-file')
      .map(({ text }) => text.split(':')[0])
    assert.deepEqual(texts, damaged ? [`The ${damaged} for tls is damaged`] : [])
  })
