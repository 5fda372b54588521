import { createHash } from 'node:crypto'
import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findCommand, run } from './commands.ts'

const RUNS = "trap 'exit 0' TERM; while :; do sleep 3600 & wait $!; done"

/** Every image is the same busybox, and its tag says how its containers behave. */
const BEHAVIOURS: Readonly<Record<string, string>> = {
  'swarmtop-lab:1': RUNS,
  'swarmtop-lab:2': RUNS,
  'swarmtop-lab:stubborn': "trap '' TERM; while :; do sleep 3600; done",
  'swarmtop-lab:crash': 'sleep 3; exit 1',
  'swarmtop-lab:bad': 'exit 1',
  'swarmtop-lab:done': 'sleep 1',
}

/**
 * Makes an archive for `docker load` with all images, and returns its path. They share one layer, so that an engine unpacks
 * it once: `docker import` would unpack it for each image.
 */
export async function packImages(directory: string): Promise<string> {
  const images = join(directory, 'images')
  mkdirSync(images)
  const layer = await packLayer(directory, join(images, 'layer.tar'))
  const manifest = Object.entries(BEHAVIOURS).map(([tag, script]) => {
    const Config = `${tag.split(':')[1]}.json`
    const config = { Cmd: ['/bin/sh', '-c', script], Labels: { version: tag } }
    const rootfs = { type: 'layers', diff_ids: [layer] }
    writeFileSync(join(images, Config), JSON.stringify({ architecture: ARCHITECTURE, os: 'linux', config, rootfs }))
    return { Config, RepoTags: [tag], Layers: ['layer.tar'] }
  })
  writeFileSync(join(images, 'manifest.json'), JSON.stringify(manifest))
  const archive = join(directory, 'images.tar')
  await run('tar', ['-C', images, '-cf', archive, '.'])
  return archive
}

const ARCHITECTURE = process.arch === 'x64' ? 'amd64' : process.arch

/** Writes a file system of busybox alone, and returns its digest. */
export async function packLayer(directory: string, path: string): Promise<string> {
  const bin = join(directory, 'rootfs', 'bin')
  const busybox = findCommand('busybox') ?? 'busybox'
  mkdirSync(bin, { recursive: true })
  copyFileSync(busybox, join(bin, 'busybox'))
  const applets = (await run(busybox, ['--list'])).split('\n').filter(applet => applet !== 'busybox')
  for (const applet of applets) symlinkSync('busybox', join(bin, applet))
  await run('tar', ['-C', join(directory, 'rootfs'), '-cf', path, '.'])
  return `sha256:${createHash('sha256').update(readFileSync(path)).digest('hex')}`
}
