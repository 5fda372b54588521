import assert from 'node:assert/strict'
import { createServer, type ServerResponse } from 'node:http'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { apiNode, apiReading } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { onSockets, swarmtop } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

const LABEL_BYTES = 50 * 2 ** 20

/** The dashboard on an engine whose answers the test controls. */
type Session = { readonly terminal: Terminal; readonly setAnswer: (answer: Answer) => void }

/** Answers requests for `/nodes`. All other requests get valid answers. */
type Answer = (response: ServerResponse) => void

const sendNodes: Answer = response => response.end(JSON.stringify(wellReading.nodes))

const BAD_ANSWERS: readonly { readonly name: string; readonly answer: Answer; readonly message: RegExp }[] = [
  { name: 'truncated JSON', answer: response => response.end('[{"ID":"abc","Spe'), message: /\/nodes/ },
  {
    name: 'HTML from a proxy',
    answer: response => response.setHeader('Content-Type', 'text/html').end('<html><h1>Sign in</h1></html>'),
    message: /\/nodes/,
  },
  { name: 'an object instead of a list', answer: response => response.end('{"message":"hello"}'), message: /\/nodes/ },
  {
    name: 'a connection that closes during an answer',
    answer: response => {
      response.writeHead(200, { 'Content-Length': '1000' })
      response.write('[{"ID":')
      setImmediate(() => response.destroy())
    },
    message: /\/nodes/,
  },
  {
    name: 'an error of the engine',
    answer: response => response.writeHead(500).end('{"message":"the disk is full"}'),
    message: /the disk is full/,
  },
]

for (const { name, answer, message } of BAD_ANSWERS) {
  test(`the dashboard reports ${name}, and recovers`, async t => {
    const { terminal, setAnswer } = await openOnBadEngine(t)
    await terminal.waitForScreen(/● live/)
    setAnswer(answer)
    const screen = await terminal.waitForScreen(message)
    assert.match(screen, /Data is/)
    assert.match(screen, /w1 +Ready/)
    terminal.press('?')
    await terminal.waitForScreen('Help: menu')
    setAnswer(sendNodes)
    terminal.press('esc R')
    await terminal.waitForScreen(/● live/)
  })
}

test('the dashboard accepts nodes with missing fields', async t => {
  const { terminal, setAnswer } = await openOnBadEngine(t)
  setAnswer(response => response.end('[{"ID":"a"},{"ID":"b","Spec":null,"Description":{"Hostname":7}}]'))
  await terminal.waitForScreen(screen => /● live/.test(screen) && /Nodes 2/.test(screen))
})

test('the dashboard shows a node with a label of 50 MB', async t => {
  const { terminal, setAnswer } = await openOnBadEngine(t)
  await terminal.waitForScreen(/● live/)
  const nodes = JSON.stringify([apiNode({ name: 'heavy', labels: { big: 'x'.repeat(LABEL_BYTES) } })])
  setAnswer(response => response.end(nodes))
  await terminal.waitForScreen(/heavy +Ready/)
})

test('names with escape sequences do not control the terminal', async t => {
  const { terminal, setAnswer } = await openOnBadEngine(t)
  const names = ['evil\u001b]0;owned\u0007\u001b[2J', '数据库', 'app🚀', 'right\u202eleft', 'c1\u009b31m']
  setAnswer(response => response.end(JSON.stringify(names.map(name => apiNode({ name })))))
  const screen = await terminal.waitForScreen('数据库')
  assert.doesNotMatch(terminal.rawOutput(), /\u001b\]0;owned|\u009b31m|\u202e/)
  const borders = screen.split('\n').filter(line => /^│.*(evil|数据库|🚀).* Ready /.test(line))
  assert.equal(borders.length, 3)
})

async function openOnBadEngine(t: TestContext): Promise<Session> {
  const directory = temporaryFolder(t)
  const socket = join(directory, 'engine.sock')
  let answer = sendNodes
  const answers = apiReading(wellReading)
  const server = createServer((request, response) => {
    const path = request.url?.split('?')[0]
    if (path === '/nodes') answer(response)
    else if (path === '/info') response.end(JSON.stringify(answers.info))
    else if (path === '/version') response.end(JSON.stringify(answers.version))
    else if (path === '/services') response.end(JSON.stringify(answers.services))
    else if (path === '/tasks') response.end(JSON.stringify(answers.tasks))
    else if (path === '/events') response.flushHeaders()
    else response.end('OK')
  })
  await new Promise<void>(resolve => server.listen(socket, resolve))
  atEnd(t, () => {
    server.closeAllConnections()
    server.close()
  })
  const terminal = swarmtop(onSockets(socket)).open(t)
  return {
    terminal,
    setAnswer: next => {
      answer = next
    },
  }
}
