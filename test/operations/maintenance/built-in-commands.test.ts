import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { expandCommand } from '../../../source/operations/maintenance/built-in-commands.ts'
import { DEFAULT_WORK_SETTINGS, maskWork } from '../../../source/operations/maintenance/node-work.ts'
import { parseMaintenanceArguments } from '../../../source/operations/maintenance/parse-arguments.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

/** They use only builtins of the shell. `$FAILS`: the argument with which a package manager fails. */
const logCall = name =>
  `echo "$WHO ${name} $DEBIAN_FRONTEND $*"; for word; do [ "$word" != "$FAILS" ] || exit 100; done`
const STAND_INS = {
  sudo: '[ "$1" = -n ] || exit 99; shift; case $1 in *=*) export "$1"; shift;; esac; WHO=root exec "$@"',
  'apt-get': logCall('apt-get'),
  dnf: logCall('dnf'),
  grep: 'word=$2; shift 2; for file; do read -r line < "$file" && case $line in *$word*) exit;; esac; done; exit 1',
}

/** Runs a built-in command with nothing but stand-ins on the PATH, so that it can't upgrade this computer. */
function run(t, name, system, { fails = '', files = {} } = {}) {
  const root = temporaryFolder(t)
  const programs = Object.entries(STAND_INS).filter(([program]) => program !== 'sudo' || !system.isRoot)
  const scripts = programs.map(([program, script]) => [`bin/${program}`, `#!/bin/sh\n${script}`])
  for (const [path, text] of [...scripts, ...Object.entries(files)]) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), `${text}\n`, { mode: 0o755 })
  }
  const text = expandCommand(name, system).replaceAll(' /', ` ${root}/`)
  const env = { PATH: join(root, 'bin'), WHO: system.isRoot ? 'root' : 'ops', FAILS: fails }
  const { status, stdout } = spawnSync('/bin/sh', ['-c', text], { env, encoding: 'utf8' })
  return { status, calls: stdout.trim().split('\n') }
}

for (const isRoot of [false, true]) {
  const [apt, dnf] = ['apt', 'dnf'].map(packageManager => ({ isRoot, packageManager }))
  const user = isRoot ? 'as root, without sudo' : 'with sudo'

  test(`@upgrade with apt installs new kernels and asks nothing, ${user}`, t => {
    const { status, calls } = run(t, '@upgrade', apt)
    assert.deepEqual([status, calls.length], [0, 2])
    assert.match(calls[0], /^root apt-get .*Error-Mode=any update$/)
    assert.match(calls[1], /^root apt-get noninteractive -y --with-new-pkgs .*Lock::Timeout.*confdef.*confold upgrade$/)
  })

  test(`@upgrade fails with its first failing step, ${user}`, t => {
    const { status, calls } = run(t, '@upgrade', apt, { fails: 'update' })
    assert.deepEqual([status, calls.length], [100, 1])
    for (const system of [apt, dnf]) assert.equal(run(t, '@upgrade', system, { fails: 'upgrade' }).status, 100)
  })

  test(`@upgrade with dnf, ${user}`, t => {
    assert.deepEqual(run(t, '@upgrade', dnf), { status: 0, calls: ['root dnf  -y --refresh upgrade'] })
  })

  test(`@reboot-due inverts the exit code of dnf, ${user}`, t => {
    assert.deepEqual(run(t, '@reboot-due', dnf), { status: 1, calls: ['root dnf  needs-restarting -r'] })
    assert.equal(run(t, '@reboot-due', dnf, { fails: 'needs-restarting' }).status, 0)
  })
}

const HOOK = { 'etc/kernel/postinst.d/update-notifier': 'touch /var/run/reboot-required' }

for (const [name, files, status] of [
  ['a package has asked for it', { ...HOOK, 'var/run/reboot-required': '' }, 0],
  ['no hook could ask for it', { 'etc/kernel/postinst.d/initramfs-tools': 'update-initramfs' }, 0],
  ['there are no hooks', {}, 0],
  ['a hook has not asked for it', HOOK, 1],
])
  test(`@reboot-due with apt exits with ${status} if ${name}`, t => {
    assert.equal(run(t, '@reboot-due', { isRoot: false, packageManager: 'apt' }, { files }).status, status)
  })

test('built-in names do not look like passwords, so their maintenance can continue after a restart', () => {
  const { work } = parseMaintenanceArguments('--if @reboot-due -- @upgrade', DEFAULT_WORK_SETTINGS)
  assert.equal(maskWork(work).isMasked, false)
})
