/*
 * The npm scripts that build the package, by name: `prepare` runs after `npm install` in a clone, `prepack` and `postpack`
 * around `npm pack` and `npm publish`, `refresh` before `npm start`, and `patch` before tests that need no build. This is
 * JavaScript so that a Node that can't strip types yet gets the message that it is too old.
 */
import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'

const BUNDLER = 'node_modules/rolldown/bin/cli.mjs'
const PATCHER = 'node_modules/patch-package/index.js'
const PROGRAM = 'dist/cli.js'

const SCRIPTS = {
  build,
  patch,
  refresh,
  prepare: () => {
    const isInstalledFromGit = /[\\/]_cacache[\\/]tmp[\\/]git-clone/.test(process.cwd())
    const isStartedByNpx = process.env.npm_command === 'exec'
    // For a git URL, npm first installs what the clone needs, and then calls this script again to pack it.
    if (isInstalledFromGit && process.env._PACOTE_NO_PREPARE_) return
    if ((isInstalledFromGit || isStartedByNpx) && !existsSync(BUNDLER)) installDevelopmentPackages()
    if (isInstalledFromGit) removeGlobalLink()
    build()
  },
  // npm warns about a `prepare` in an installed package, though it runs it only in a clone. `prepublish` is npm's old
  // name for it: `npm install` still builds if packing fails and `postpack` does not run.
  prepack: () => {
    build()
    replaceInManifest('"prepare":', '"prepublish":')
  },
  postpack: () => replaceInManifest('"prepublish":', '"prepare":'),
}

/** `npm install --global GIT-URL` of npm 11 passes `--global` on, and thus installs nothing in the clone. */
function installDevelopmentPackages() {
  // npm refuses this option for a project, and advises users to set it for global packages.
  delete process.env.npm_config_allow_scripts
  npm('ci', '--global=false', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund')
}

/** npm 11 also puts a link to the clone in place of the folder where it unpacks the package afterwards. */
function removeGlobalLink() {
  const folder = join(npm('root', '--global').trim(), 'swarmtop')
  if (existsSync(folder) && realpathSync(folder) === realpathSync('.')) {
    rmSync(folder)
    mkdirSync(folder)
  }
}

const npm = (...arguments_) => run([process.env.npm_execpath, ...arguments_])

function build() {
  const { node } = process.versions
  if (Number.parseInt(node, 10) < 26) fail(`swarmtop needs Node 26 or later, but this is Node ${node}\n`)
  if (!existsSync(BUNDLER)) {
    fail("swarmtop can't be built without its development packages: run npm install --include=dev\n")
  }
  patch()
  run([BUNDLER, '-c'])
  // npm makes the program executable only when it creates the link to it, and not after another build.
  chmodSync(PROGRAM, 0o755)
}

/** Builds if the source has changed since the last build. The time of a folder shows that a file in it was deleted. */
function refresh() {
  const changedAt = path => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
  const builtAt = changedAt(PROGRAM)
  const sources = readdirSync('source', { recursive: true }).map(path => join('source', path))
  if ([...sources, 'package-lock.json', 'rolldown.config.ts'].every(path => changedAt(path) <= builtAt)) return
  process.stderr.write('Building swarmtop, because its source has changed…\n')
  build()
}

/** Applies the patches that `node_modules` does not have yet. Tests and the bundle then run the same libraries. */
function patch() {
  if (!existsSync(PATCHER)) fail('The development packages are incomplete: run npm install --include=dev\n')
  run([PATCHER, '--patch-dir', 'source/patches', '--error-on-fail', '--error-on-warn'])
}

/** Changes the text, so that the order and the format of the file stay. */
function replaceInManifest(found, replacement) {
  writeFileSync('package.json', readFileSync('package.json', 'utf8').replace(found, replacement))
}

/**
 * Runs a program of Node and returns its output. It is only printed on failure, since `npm pack --json` has its own.
 */
function run(command) {
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' })
  return status === 0 ? stdout : fail(stdout + stderr)
}

function fail(text) {
  process.stderr.write(text)
  process.exit(1)
}

SCRIPTS[process.argv[2]]()
