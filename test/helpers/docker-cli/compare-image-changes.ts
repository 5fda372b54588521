import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { onSockets, swarmtop } from '../built-program.ts'
import { temporaryFolder } from '../process/temporary-folder.ts'
import { WAIT_LIMIT_MS, waitFor } from '../process/wait-for.ts'
import { answer } from '../terminal/dashboard-keys.ts'
import { looksUpUpdates } from './docker-clis.ts'

/** The built dashboard and the docker CLI on one engine, with the logins in the folder `config`. */
export async function openBothClients(t, { socket, config, cli = 'docker' }) {
  const home = temporaryFolder(t)
  const env = { PATH: process.env.PATH, HOME: home, TMPDIR: home, DOCKER_CONFIG: config }
  const run = async (command, ...words) =>
    (await promisify(execFile)(command, words, { env, timeout: WAIT_LIMIT_MS })).stdout
  const docker = (...words) => run(cli, ...onSockets(socket), ...words)
  const recording = join(home, 'swarm.jsonl')
  const options = [...onSockets(socket), '--record', recording, '--cast', join(home, 'screen.cast')]
  // At this width, nothing stands beside the wrapped lines of a question.
  const terminal = swarmtop(options, { env, columns: 80, rows: 60 }).open(t)
  const shows = pattern => terminal.waitForScreen(screen => pattern.test(screen.replace(/[\s┃]+/g, ' ')))
  await shows(/● live/)

  /** Waits for the complete question. */
  const asks = pattern => shows(new RegExp(`^(?!.*(?:Asking the|Still calculating|read first)).*${pattern.source}`))
  const enter = line => {
    terminal.type(line)
    terminal.press('enter')
  }
  const inspect = async name => JSON.parse(await docker('service', 'inspect', name))[0].Spec

  /** Ends the dashboard. Fails if the password is in its output or its files, also in base64. Returns the report. */
  async function quitWithout(password) {
    terminal.kill('SIGTERM')
    await terminal.exited
    const files = readdirSync(home, { recursive: true, withFileTypes: true }).filter(entry => entry.isFile())
    const texts = [terminal.rawOutput(), ...files.map(file => readFileSync(join(file.parentPath, file.name), 'utf8'))]
    const decoded = texts.flatMap(text => text.match(/[\w+/-]{12,}/g) ?? []).map(word => Buffer.from(word, 'base64'))
    assert.ok(files.length >= 2)
    assert.ok([...texts, ...decoded].every(text => !text.includes(password)))
    const { code, out, error } = await swarmtop(['report', recording]).run()
    assert.equal(code, 0, error)
    return out
  }

  /** Gives two equal services the image `to`, one by keys and one with the docker CLI. Returns their common spec. */
  async function compareChange(name, { to, sendsLogin = false, switches = sendsLogin ? [LOGIN] : [], question }) {
    await shows(new RegExp(`${name}-ours`))
    enter(`:image ${name}-ours ${to}`)
    await asks(/Change the image/)
    if (sendsLogin) terminal.press('ctrl+r')
    await asks(question)
    await answer(terminal)
    await docker('service', 'update', '--detach', ...switches, '--image', to, `${name}-theirs`)
    const format = '{{if .PreviousSpec}}changed{{end}}'
    await waitFor('the change', () => docker('service', 'inspect', '--format', format, `${name}-ours`), {
      until: text => text.includes('changed'),
    })
    const [ours, theirs] = await Promise.all([inspect(`${name}-ours`), inspect(`${name}-theirs`)])
    if (!looksUpUpdates(cli)) {
      // This CLI shows its digest and platforms only for a new service.
      await docker('service', 'create', '--detach', '--replicas', '0', ...switches, '--name', `${name}-new`, to)
      const { ContainerSpec, Placement } = (await inspect(`${name}-new`)).TaskTemplate
      theirs.TaskTemplate.ContainerSpec.Image = ContainerSpec.Image
      Object.assign(theirs.TaskTemplate.Placement, Placement)
    }
    assert.deepEqual({ ...ours, Name: '' }, { ...theirs, Name: '' })
    return ours
  }

  async function createPair(name, ...words) {
    for (const side of ['ours', 'theirs'])
      await docker('service', 'create', '--detach', '--name', `${name}-${side}`, ...words)
  }

  return { terminal, docker, shows, asks, enter, inspect, createPair, compareChange, quitWithout }
}

export const LOGIN = '--with-registry-auth'
