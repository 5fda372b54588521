import { formatCores } from '../../basics/amounts.ts'
import {
  advise,
  adviseRestart,
  DISK_FULL,
  type ErrorStep,
  fixWithFlags,
  hasOtherLimit,
  type KnownError,
  LIMIT_CHANGED,
} from './known-error.ts'

/** Before Engine 29.7, only the runtime refuses it, with other words. */
export const LONG_HOSTNAME: KnownError = {
  sentence: /^hostname ".*" is too long/,
  cause: () => 'The hostname of the container is longer than 64 characters',
  fixes: () => [advise('other', 'Shorten it with --hostname')],
}

/**
 * The settings that managers accept, and that only the engine of the node checks.
 * Source: moby/moby daemon/daemon_unix.go (verifyPlatformContainerResources), daemon/create.go, daemon/container.go;
 * moby/swarmkit template/expand.go
 */
export const CREATE: ErrorStep = {
  name: 'create',
  marker: /^expanding (?:env|hostname|mounts) failed/,
  errors: [
    {
      sentence: /^expanding (env|hostname|mounts) failed/,
      cause: (_, part) => `A template in the ${part === 'env' ? 'environment' : part} of the service has an error`,
      fixes: () => [advise('other', 'Correct the template')],
    },
    {
      sentence: /^range of CPUs is from 0\.01 to \S+ as there are only (\d+) CPUs/i,
      isRuledOut: ({ task }, cpus) => task.limit.nanoCpus <= Number(cpus) * 1e9,
      cause: ({ task, node }, cpus) =>
        `Its limit is ${formatCores(task.limit.nanoCpus)} CPUs, and ${node} has only ${cpus}`,
      guess: () => 'The scheduler ignores limits',
      fixes: (failure, cpus) =>
        hasOtherLimit(failure, 'nanoCpus')
          ? [LIMIT_CHANGED]
          : [fixWithFlags('other', 'Lower the limit', '--limit-cpu', cpus)],
    },
    {
      sentence: /^NanoCPUs can not be set/,
      cause: ({ node }) => `The kernel of ${node} can't enforce a CPU limit`,
      fixes: ({ node }) => [
        adviseRestart(`Enable the cpu cgroup, and reboot ${node}`),
        fixWithFlags('other', 'Or remove the limit', '--limit-cpu', '0'),
      ],
    },
    {
      sentence: /^minimum memory limit allowed is (\d+)MB/i,
      cause: (_, megabytes) => `The memory limit is below ${megabytes} MiB, the engine's minimum`,
      fixes: () => [advise('other', 'Raise the limit with --limit-memory. A number without a unit means bytes')],
    },
    {
      sentence: /^no command specified/i,
      cause: () => 'Neither the image nor the service has a command',
      fixes: () => [advise('other', 'Give the service a command')],
    },
    {
      sentence: /^invalid environment variable/,
      cause: () => 'An environment variable of the service has no name',
      fixes: () => [advise('other', 'Correct the variable, or remove it')],
    },
    {
      sentence: /^the working directory '(.*)' is invalid|^Cannot mkdir: (.*) is not a directory/,
      cause: (_, relative, file) =>
        file === '' ? `The working directory ${relative} is not absolute` : `The working directory ${file} is a file`,
      fixes: () => [advise('other', 'Correct it with --workdir')],
    },
    {
      sentence: /^invalid CapAdd: unknown capability: "(\w+)"/,
      cause: ({ node }, capability) => `The engine on ${node} has no capability ${capability}`,
      fixes: (_, capability) => [fixWithFlags('other', 'Remove it from the service', '--cap-drop', capability)],
    },
    {
      sentence: /^invalid signal: (.*)/i,
      cause: (_, signal) => `The stop signal ${signal} does not exist`,
      fixes: () => [fixWithFlags('other', 'Use the usual signal', '--stop-signal', 'SIGTERM')],
    },
    LONG_HOSTNAME,
    DISK_FULL,
  ],
}
