import { joinSentences } from '../../basics/text.ts'
import { LONG_HOSTNAME } from './create-errors.ts'
import { raiseMemoryLimit } from './exit-errors.ts'
import {
  advise,
  adviseRestart,
  DISK_FULL,
  type ErrorStep,
  type Failure,
  type Fix,
  fixWithFlags,
  formatWorkingNodes,
  readEngineLog,
  runOnNode,
} from './known-error.ts'

/**
 * The start of the container by containerd and its runtime. The words depend on their versions, not on Docker's. crun
 * quotes with backticks.
 * Source: opencontainers/runc libcontainer (process_linux.go, init_linux.go, configs/validate); containerd/containerd
 * core/runtime/v2, cmd/containerd-shim-runc-v2; moby/moby daemon/oci_linux.go, daemon/apparmor_default.go
 */
export const START: ErrorStep = {
  name: 'start',
  marker: /OCI runtime \w+ failed|failed to (?:create|start) shim/,
  errors: [
    {
      sentence: /unable to find (user|group) (.+): no matching entries/i,
      cause: (failure, kind, name) => blameImage(failure, `The ${kind} ${name} does not exist in the image`),
      guess: guessOtherBuild,
      fixes: (failure, kind) => correctImage(failure, `Use a numeric ID, or add the ${kind} to the image`),
    },
    {
      sentence: /docker-default profile could not be loaded|unable to apply apparmor profile/,
      cause: ({ node }) => `${node} can't load Docker's AppArmor profile`,
      fixes: ({ node, task }) => [
        task.error.includes('"apparmor_parser": executable file not found')
          ? adviseRestart(`Install the package apparmor on ${node}, then restart its engine`)
          : readEngineLog(node),
      ],
    },
    {
      sentence: /dial unix \S*containerd\.sock: /,
      cause: ({ node }) => `The engine on ${node} can't reach containerd`,
      fixes: ({ node }) => [runOnNode('look', node, 'check containerd', 'systemctl status containerd')],
    },
  ],
  details: [
    {
      sentence: /unable to retrieve OCI runtime error .*(?:fork\/exec (\S+): no such file|exec: "([^"]*)": executable)/,
      cause: ({ node }, path, name) => `The runtime ${path || name} is missing on ${node}`,
      fixes: ({ node }) => [
        advise('run-elsewhere', `Install it on ${node}, or correct default-runtime in daemon.json`),
      ],
    },
    {
      // The output of a hook can contain any of the sentences below.
      sentence: /(?:error running|Running) (?:\w+ )?hook #\d/,
      cause: ({ node, task }) =>
        task.error.includes('nvidia-container-cli')
          ? `NVIDIA's runtime on ${node} could not prepare the GPU`
          : `A hook of the runtime on ${node} failed`,
      fixes: ({ node, task }) => [
        task.error.includes('version mismatch')
          ? adviseRestart(`Reboot ${node} to load the new driver`)
          : advise('other', 'Follow the output of the hook, at the end of the error'),
      ],
    },
    {
      sentence:
        /exec: \\*"([^"\\]*)\\*": (?:executable file not found|stat .*: no such file)|executable file `([^`]*)` not found/,
      cause: (failure, runc, crun) => blameImage(failure, `The command ${runc || crun} is not in the container`),
      guess: guessOtherBuild,
      fixes: failure => correctImage(failure, 'Correct the command or the image. A mount can hide the file'),
    },
    {
      sentence:
        /exec: \\*"([^"\\]*)\\*": (?:(?:stat [^:]*: )?permission denied|is a directory)|: open executable: (?:Operation not permitted|Permission denied)/,
      cause: (failure, command) =>
        blameImage(failure, `${command || 'The command'} can't be executed by the user of the container`),
      guess: guessOtherBuild,
      fixes: failure =>
        correctImage(failure, 'Correct the command, or run chmod +x on the file in the image or the mount'),
    },
    {
      sentence: /chdir to cwd \("([^"]*)"\).*permission denied/,
      cause: (_, folder) => `The user of the container may not enter the working directory ${folder}`,
      fixes: () => [advise('other', 'Correct the permissions of the folder, or the user of the service')],
    },
    {
      sentence: /open sysctl \S+ file: reopen fd \d+: permission denied/,
      cause: ({ node }) => `runc on ${node} may not set a sysctl`,
      guess: failure =>
        joinSentences(
          `Usually ${failure.node} is an LXC container whose AppArmor profile is older than runc`,
          formatWorkingNodes(failure),
        ),
      fixes: ({ node }) => [
        advise('other', `Update LXC, Incus or Proxmox on the host of ${node}; that may stop every node on this host`),
      ],
    },
    {
      sentence: /sysctl ["`]([\w./-]+)["`] is not (?:in a separate kernel namespace|namespaced)/,
      cause: (_, name) => `The sysctl ${name} belongs to the whole machine, and a container can't set it`,
      fixes: (_, name) => [
        fixWithFlags('other', 'Set it on the nodes, and remove it from the service', '--sysctl-rm', name),
      ],
    },
    {
      sentence: /(?:error setting rlimit type \d+|setrlimit `\w+`): operation not permitted/i,
      cause: ({ node }) => `A ulimit of the container is higher than ${node} allows`,
      fixes: ({ node }) => [
        advise('other', `Lower the ulimit of the service, or raise the limit of containerd on ${node}`),
      ],
    },
    {
      sentence: /unable to apply caps: operation not permitted/,
      cause: ({ node }) => `The runtime on ${node} lacks a capability that the container needs`,
      fixes: ({ node }) => [advise('other', `Remove the capability from the service, or give it to ${node}`)],
    },
    { ...LONG_HOSTNAME, sentence: /sethostname: invalid argument/i },
    {
      sentence: /namespace \{\\*"time\\*" [^}]*\} does not exist/,
      cause: ({ node }) => `runc on ${node} is too old for its engine, which gives each container a time namespace`,
      fixes: ({ node }) => [
        advise('other', `Upgrade runc on ${node} to 1.2 or later`),
        adviseRestart(`Or set the feature time-namespaces to false in daemon.json on ${node}, and restart its engine`),
      ],
    },
    {
      sentence: /container init was OOM-killed/,
      isRuledOut: ({ task }) => task.limit.memoryBytes === 0,
      cause: () => 'The memory limit is too low to start the container',
      fixes: raiseMemoryLimit,
    },
    {
      sentence: /error loading seccomp filter.*errno 524/,
      cause: ({ node }) => `The kernel of ${node} refuses more seccomp filters, usually at its limit for BPF programs`,
      fixes: ({ node }) => [advise('other', `On ${node}, raise net.core.bpf_jit_limit`)],
    },
    {
      sentence: /error setting cgroup config .*\/((?:memory|cpu|pids)\.[\w.]+): no such file or directory/,
      cause: ({ node }, setting) => `The cgroups of ${node} do not have the setting ${setting}`,
      fixes: ({ node }) => [
        adviseRestart(`Remove the limit from the service, or enable its controller and reboot ${node}`),
      ],
    },
    {
      sentence: /mkdir \/sys\/fs\/cgroup\S*: (?:no space left on device|cannot allocate memory)/,
      cause: ({ node }) => `The kernel of ${node} can't create more cgroups`,
      guess: () => 'This is not about a disk',
      fixes: ({ node }) => [adviseRestart(`Reboot ${node}`)],
    },
    {
      sentence: /unable to create session key: disk quota exceeded/,
      cause: ({ node }) => `The kernel of ${node} is at its limit for keys`,
      guess: () => 'This is not about a disk',
      fixes: ({ node }) => [advise('other', `On ${node}, raise kernel.keys.maxkeys and kernel.keys.root_maxkeys`)],
    },
    {
      sentence: /fork\/exec \S+: resource temporarily unavailable/,
      cause: ({ node }) => `${node} is at a limit for processes`,
      fixes: ({ node }) => [advise('other', `On ${node}, find what starts them, or raise TasksMax and kernel.pid_max`)],
    },
    {
      sentence: /: too many open files/,
      cause: ({ node }) => `containerd on ${node} is at a limit for open files`,
      fixes: ({ node }) => [
        advise('other', `On ${node}, raise LimitNOFILE and fs.inotify.max_user_instances`),
        readEngineLog(node),
      ],
    },
    DISK_FULL,
  ],
}

/** If the same version runs elsewhere, its settings are right, and the files on this node differ. */
function blameImage({ node, workingNodes }: Failure, fault: string): string {
  return workingNodes === '' ? fault : `${fault} on ${node}`
}

function guessOtherBuild(failure: Failure): string {
  const evidence = formatWorkingNodes(failure)
  return evidence && `${evidence}, so ${failure.node} has another build or other mounted files`
}

function correctImage({ node, task, workingNodes }: Failure, instruction: string): readonly Fix[] {
  if (workingNodes === '') return [advise('other', instruction)]
  const pull = task.image.includes('@')
    ? []
    : [runOnNode('other', node, 'pull the image again', 'docker pull', task.image)]
  return [...pull, advise('look', `Compare the mounted files on ${node} with those on ${workingNodes}`)]
}
