import { cpSync, mkdirSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { findCommand, run } from './commands.ts'
import { packLayer } from './images.ts'
import type { Lab } from './lab.ts'

export const NGINX_IMAGE = 'swarmtop-lab:nginx'

/** Why the image can't be made on this machine; `null` if it can. */
export const nginxObstacle = (): string | null =>
  findCommand('nginx') === null ? 'nginx is missing (Debian: apt-get install nginx-light)' : null

/** As in the official image, a script runs first. Swarm therefore sees a running task even if nginx refuses its files. */
const COMMAND = ['/bin/sh', '-c', 'sleep 1; exec /bin/nginx -c /etc/nginx.conf -g "daemon off;"']

/** Puts this machine's nginx, with its libraries and busybox, on these engines. It reads `/etc/nginx.conf`. */
export async function loadNginx(lab: Lab, machines: readonly string[], directory: string): Promise<void> {
  const root = join(directory, 'rootfs')
  const nginx = findCommand('nginx') ?? 'nginx'
  const libraries = (await run('ldd', [nginx])).match(/\/\S+/g) ?? []
  for (const folder of ['bin', 'var/lib/nginx', 'var/log/nginx']) mkdirSync(join(root, folder), { recursive: true })
  for (const file of [...libraries, '/etc/passwd', '/etc/group']) cpSync(realpathSync(file), join(root, file))
  cpSync(realpathSync(nginx), join(root, 'bin/nginx'))
  const layer = join(directory, 'nginx.tar')
  await packLayer(directory, layer)
  for (const name of machines)
    await lab.docker(name, 'import', '-c', `CMD ${JSON.stringify(COMMAND)}`, layer, NGINX_IMAGE)
}
