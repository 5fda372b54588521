import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseSocketFolderPrefix, maxSocketPathBytes } from '../../source/basics/socket-paths.ts'

const MAC_FOLDER = '/var/folders/zz/zyxvpxvq6csfxvn_n0000000000000/T'

test('a socket path has at most 103 bytes on macOS, and 107 on Linux', () => {
  assert.deepEqual([maxSocketPathBytes('darwin'), maxSocketPathBytes('linux')], [103, 107])
})

test('sockets stay in the temporary folder up to 103 bytes, and go to /tmp above', () => {
  const room = 103 - `${MAC_FOLDER}/swarmtop-XXXXXX/`.length
  assert.equal(chooseSocketFolderPrefix(MAC_FOLDER, ['a', 'x'.repeat(room)]), `${MAC_FOLDER}/swarmtop-`)
  assert.equal(chooseSocketFolderPrefix(MAC_FOLDER, ['a', 'x'.repeat(room + 1)]), '/tmp/swarmtop-')
  assert.equal(chooseSocketFolderPrefix(MAC_FOLDER, [`é${'x'.repeat(room - 1)}`]), '/tmp/swarmtop-')
})
