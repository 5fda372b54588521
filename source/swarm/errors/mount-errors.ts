import { findOldVolume, type OldVolume } from '../cluster/data/volume-options.ts'
import { hasServiceRun } from '../cluster/placement/replacement.ts'
import { explainReferenceReplacement, findReferenceInError } from '../cluster/updates/removed-references.ts'
import { readPreviousVersion } from '../cluster/updates/task-version.ts'
import { hasUnfinishedUpdate } from '../cluster/updates/update-progress.ts'
import { isRollbackState } from '../rules/update-states.ts'
import type { Service } from '../snapshot/service.ts'
import {
  advise,
  DISK_FULL,
  type ErrorStep,
  type Failure,
  type Fix,
  formatWorkingNodes,
  PLUGIN_MISSING,
  runOnNode,
} from './known-error.ts'

/**
 * Volumes, bind mounts, secrets and configs. An engine mounts a volume when it creates the container if it copies files
 * of the image into it, and otherwise at the start. So the same error can reject a task or fail it.
 * Source: moby/moby daemon/cluster/executor/container/validate.go, daemon/volume (local, mounts, drivers),
 * daemon/container_operations_unix.go; opencontainers/runc libcontainer/rootfs_linux.go
 */
export const MOUNT: ErrorStep = {
  name: 'mount',
  marker:
    /error while mounting volume|failed to mount local volume|failed to populate volume|invalid (?:\w+ )?mount |volume plugin|VolumeDriver\.|^create [^\s/]+: |" to rootfs |: mount `|unable to get (?:secret|config) from/,
  errors: [
    {
      sentence: /(?:bind source path does not exist|invalid bind mount source, source path not found): (.+)/,
      cause: explainMissingPath,
      guess: formatWorkingNodes,
      fixes: providePath,
    },
    {
      sentence: /mount (target|source), must be an absolute path: (.*)/,
      cause: ({ node }, part, path) => `The ${part} of a mount, ${path}, is not an absolute path on ${node}`,
      fixes: () => [advise('other', 'Give the mount an absolute path')],
    },
    {
      sentence: /invalid volume mount source, must not be an absolute path: (.*)/,
      cause: (_, path) => `A mount of the type volume has the path ${path} as its source`,
      fixes: () => [advise('other', 'Use type=bind for a path, or give the volume a name')],
    },
    {
      sentence: /for type "(\w+)": field (\w+Options) must not be specified/,
      cause: (_, type, options) => `A mount of the type ${type} has ${options}, which belong to another type`,
      fixes: (_, __, options) => [advise('other', `Remove ${options} from the mount`)],
    },
    {
      sentence: /destination can't be '\/'/,
      cause: () => 'The target of a mount is /',
      fixes: () => [advise('other', 'Choose another target')],
    },
    {
      sentence: /must use either propagation mode "rslave" or "rshared"/,
      cause: () => "A bind mount in Docker's own folder has a private propagation",
      fixes: () => [advise('other', 'Set bind-propagation=rslave on the mount')],
    },
    {
      sentence: /path (.+) is mounted on (.+) but it is not a shared (?:or slave )?mount/,
      cause: ({ node }, path, parent) =>
        `The mount of ${path} needs a shared propagation, and ${parent} on ${node} is private`,
      fixes: ({ node }, _, parent) => [
        runOnNode('other', node, 'share the mount', 'sudo mount --make-rshared', parent),
      ],
    },
    {
      sentence: /error while creating mount source path '([^']*)'/,
      cause: ({ node }, path) => `The engine on ${node} can neither open nor create ${path}`,
      fixes: ({ node }, path) => [runOnNode('look', node, 'check the file system', 'findmnt --target', path)],
    },
    {
      sentence: /^create (\S+): (invalid|missing required) option(?: key)?: "([^"]*)"/,
      cause: (_, volume, fault, option) =>
        `The volume ${volume} ${fault === 'invalid' ? 'has the unknown' : 'lacks the'} option ${option}`,
      fixes: () => [advise('other', 'Give a volume of the local driver the options type, o and device')],
    },
    {
      sentence: /VolumeDriver\.(Create|Mount): (.*)/,
      cause: ({ node }, call) => `The volume plugin on ${node} could not ${call.toLowerCase()} the volume`,
      brief: ({ node }, _, message) => `The volume plugin on ${node} reports: ${message}`,
      fixes: () => [advise('other', 'Follow the message of the plugin, at the end of the error')],
    },
    {
      sentence: /failed to (?:copy file info for|chown) .*: operation not permitted/,
      cause: () => "The engine may not copy the image's files into the empty volume, usually because of root_squash",
      fixes: () => [advise('other', 'Set volume-nocopy on the mount')],
    },
    {
      sentence: /cannot access path (\S+): .*no such file or directory/,
      cause: (_, path) => `The subpath of a volume does not exist: ${path}`,
      fixes: () => [advise('run-elsewhere', 'Create the folder in the volume')],
    },
    {
      sentence: /failed to expand templated (secret|config) /,
      cause: (_, kind) => `The template of a ${kind} has an error, or uses something that the service does not have`,
      fixes: () => [advise('other', 'Correct the template, or add to the service what it uses')],
    },
    {
      sentence: /unable to get (secret|config) from \w+ store: \w+ \w+ not found/,
      cause: explainMissingReference,
      fixes: replaceReference,
    },
  ],
  details: [
    {
      sentence: /local volume: mount /,
      isRuledOut: failure => findOldVolumeOf(failure) === null,
      cause: explainOldVolume,
      fixes: () => [advise('other', 'Give the volume a new name: nodes that have it keep its old options')],
    },
    PLUGIN_MISSING,
    DISK_FULL,
    {
      sentence: /error resolving passed in (?:network volume|nfs) address: lookup ([^\s:]+)/,
      cause: ({ node }, host) => `${node} can't resolve the file server ${host}`,
      fixes: ({ node }, host) => [runOnNode('look', node, 'check the name and the DNS', 'getent hosts', host)],
    },
    {
      sentence:
        /local volume: mount .*: (?:connection refused|connection timed out|no route to host|network is unreachable)$/,
      cause: failure => `${failure.node} can't reach ${nameFileServer(failure)}`,
      guess: formatWorkingNodes,
      fixes: ({ node }) => [
        advise('look', `Check that the server runs, and that ${node} can reach its port: 2049 for NFS, 445 for SMB`),
        changeVolumeOptions(node),
      ],
    },
    {
      sentence: /local volume: mount \/\/.*: host is down$/,
      cause: failure =>
        `${failure.node} got no usable answer from ${nameFileServer(failure)}, usually because of the SMB version`,
      fixes: ({ node }) => [
        advise('other', 'Set the option vers to a version that the server has'),
        changeVolumeOptions(node),
      ],
    },
    {
      sentence: /local volume: mount (?:[^\s/]*:\/|\/\/).*: permission denied$/,
      cause: failure => `${failure.node} was refused by ${nameFileServer(failure)}`,
      guess: formatWorkingNodes,
      fixes: ({ node }) => [
        advise('other', `Export the share to ${node}, or correct the login`),
        changeVolumeOptions(node),
      ],
    },
    {
      sentence: /local volume: mount (?:[^\s/]*:(\/[^:]*)|(\/\/[^:]*)):.*: no such file or directory$/,
      cause: (failure, nfs, smb) => `The path ${nfs || smb} does not exist on ${nameFileServer(failure)}`,
      fixes: ({ node }) => [
        advise('other', 'Correct the path, or mount the disk on the server. Create the folder only for new data'),
        changeVolumeOptions(node),
      ],
    },
    {
      sentence: /local volume: mount (\/[^:]*):.*: no such file or directory$/,
      cause: explainMissingPath,
      guess: formatWorkingNodes,
      fixes: providePath,
    },
    {
      sentence: /local volume: mount .*: no such device$/,
      cause: ({ node }) => `The kernel of ${node} does not support the file system of the volume`,
      fixes: ({ node }) => [advise('other', `On ${node}, install or load the module, such as nfs or cifs`)],
    },
    {
      sentence: /(?:mounting "([^"]*)" to rootfs|mount `([^`]*)` to ).*not a directory/i,
      cause: ({ node }, runc, crun) =>
        `${runc || crun} on ${node} is a file and its target in the image a folder, or the other way round`,
      fixes: () => [advise('other', 'Mount a file onto a file, and a folder onto a folder')],
    },
    {
      sentence: /to rootfs at "([^"]*)".*read-only file system/,
      cause: (_, target) => `The target ${target} does not exist, and is inside a read-only mount`,
      fixes: () => [advise('other', 'Create the target in the outer mount, or choose another target')],
    },
  ],
}

const findOldVolumeOf = ({ task, service }: Failure): OldVolume | null => service && findOldVolume(task.error, service)

function explainOldVolume(failure: Failure): string {
  const old = findOldVolumeOf(failure)
  return `${failure.node} keeps the old options of the volume ${old?.name}: the service no longer has ${old?.value}`
}

function explainMissingPath({ node }: Failure, path: string): string {
  return `${path} does not exist on ${node}`
}

/**
 * No `mkdir`: an empty folder would let the task start without its data. Rejected tasks wander over all nodes, so the node of
 * the last one is not named if the data may be on another.
 */
function providePath(failure: Failure, path: string): readonly Fix[] {
  return mayHaveWorkedWith(path, failure)
    ? [advise('tie', CHECK_DISK)]
    : [
        advise(
          'run-elsewhere',
          `Create the path on ${failure.node}, correct it, or limit the service to nodes that have it`,
        ),
      ]
}

const CHECK_DISK =
  'If it has run, check the path there: is its disk mounted? Or correct the path, or limit it to nodes that have it'

/** Whether a replicated service may have worked with this path. An update that adds a missing path is paused at once. */
function mayHaveWorkedWith(path: string, { task, cluster, workingNodes }: Failure): boolean {
  const entry = cluster.serviceById.get(task.serviceId)
  if (entry?.service.mode.kind !== 'replicated' || !hasServiceRun(entry)) return false
  const { service } = entry
  const hasPath = ({ mounts }: Service): boolean => mounts.some(({ source }) => source === path)
  const isJustAdded = hasUnfinishedUpdate(service) && hasPath(service) && !hasPath(readPreviousVersion(service))
  return !isJustAdded || workingNodes !== ''
}

function nameFileServer({ task }: Failure): string {
  const [, option, smb, nfs] =
    /[ ,]addr=([^\s,]+?)(?:,|: )|mount \/\/([^\s/]+)|mount ([^\s/]+):\/(?!.*[ ,]addr=)/.exec(task.error) ?? []
  const host = option ?? smb ?? nfs
  return host === undefined ? 'the file server' : `the file server ${host}`
}

const changeVolumeOptions = (node: string): Fix =>
  advise('other', `New options need a new volume name: ${node} keeps the old options of an existing volume`)

/** Managers do not remove an object that a service uses, so only a rollback brings back the reference. */
function explainMissingReference({ task, service, node }: Failure, kind: string): string {
  const reference = service === null ? null : findReferenceInError(task.error, service)
  const subject = reference === null ? `A ${kind} of the task` : `The ${kind} ${reference.name}`
  return isRollbackState(service?.update?.state)
    ? `${subject} was removed before the rollback to a version that uses it`
    : `${subject} did not reach ${node}: usually it was removed${kind === 'secret' ? ', or its driver failed' : ''}`
}

function replaceReference({ task, service }: Failure): readonly Fix[] {
  const reference = service === null ? null : findReferenceInError(task.error, service)
  if (service === null || reference === null)
    return [advise('other', 'Create it again, then replace it in the service')]
  const { next, command } = explainReferenceReplacement(reference, service)
  return [{ effect: 'other', instruction: next, command, change: 'replaces-reference' }]
}
