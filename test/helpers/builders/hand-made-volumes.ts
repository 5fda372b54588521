import assert from 'node:assert/strict'
import type { Simulator } from '../../../source/simulator/simulator.ts'
import type { SimulatedSwarm } from '../simulated-swarm.ts'
import { runService } from '../what-if.ts'

export const PLAIN = { driver: 'local', options: null }
export const NFS = { driver: 'local', options: { type: 'nfs', o: 'addr=10.0.0.9,password=hunter2', device: ':/pg' } }
export const PLUGIN = { driver: 'rexray/ebs:latest', options: null }

type Storage = { readonly driver: string; readonly options: Readonly<Record<string, string>> | null }

/** As `docker volume create pg_nfs` on each of these machines. */
export function createByHand({ world }: Simulator, machines: Readonly<Record<string, Storage>>): void {
  for (const [name, storage] of Object.entries(machines)) {
    const machine = Object.values(world.machines).find(one => one.name === name) ?? assert.fail(name)
    machine.volumes = { pg_nfs: { name: 'pg_nfs', createdAt: world.now, labels: null, ownerId: '', ...storage } }
  }
}

/** A mount as `docker stack deploy` sends it for an `external` volume. */
export const EXTERNAL = { Type: 'volume', Source: 'pg_nfs', Target: '/var/lib/postgresql/data', VolumeOptions: {} }
export const IN_STACK = { 'com.docker.stack.namespace': 'shop' }

/** Starts `db` with the external volume on this node. Only workers may run it, unless `constraints` says otherwise. */
export function runDatabase(swarm: SimulatedSwarm, node: string, options: object = {}): void {
  const defaults = { constraints: ['node.role==worker'], labels: IN_STACK, container: { Mounts: [EXTERNAL] } }
  runService(swarm, 'db', { on: [node], image: 'postgres:17', ...defaults, ...options })
}
