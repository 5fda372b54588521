import assert from 'node:assert/strict'
import { test } from 'node:test'
import { hasNeededAnswer } from '../../../source/engine/ssh/terminal-login.ts'

// ssh-keygen can't read this key, as with a passphrase.
const KEY = '/nowhere/my key'
const ACCEPTED = `debug1: Server accepts key: ${KEY} ED25519 SHA256:VrASvJp9 explicit`
const TRIED = `debug1: Trying private key: ${KEY}`

for (const [title, lines, expected] of [
  ['a password', ['debug1: Next authentication method: password'], true],
  ['a second factor', [`${ACCEPTED} agent`, 'debug1: Next authentication method: keyboard-interactive'], true],
  ['a locked key', [ACCEPTED], true],
  ['a locked key without its public part', [TRIED], true],
  ['a key of the agent', ['debug1: Authentications that can continue: publickey,password', `${ACCEPTED} agent`], false],
  ['a key that ssh has added to the agent', [ACCEPTED, `debug1: identity added to agent: ${KEY}`], false],
  ['a missing key before one of the agent', [TRIED, `${ACCEPTED} agent`], false],
]) {
  test(`a login with ${title} needs ${expected ? 'an' : 'no'} answer next time`, async () => {
    assert.equal(await hasNeededAnswer([...lines, 'Authenticated to m1', ''].join('\n')), expected)
  })
}
