import { formatNames } from '../../basics/name-lists.ts'
import { capitalise, capitaliseFirstLetter, joinSentences } from '../../basics/text.ts'
import {
  formatSystemConstraint,
  listSystems,
  listUsedSystems,
  mayChangeSystem,
} from '../cluster/placement/operating-systems.ts'
import { findAllowedNodes } from '../cluster/placement/placement.ts'
import { findRejectingNodes } from '../cluster/placement/replacement.ts'
import { removeDigest, repositoryOf } from '../rules/images.ts'
import { formatNodeName } from '../snapshot/task.ts'
import type { KnownError } from './known-error.ts'
import {
  advise,
  DISK_FULL,
  type ErrorStep,
  type Failure,
  type Fix,
  fixWithFlags,
  formatWorkingNodes,
  runOnNode,
} from './known-error.ts'

/**
 * The errors of a failed pull, with their causes and fixes. The first row that matches and is not ruled out wins.
 * Each fix states its `AdviceEffect`, which selects the rule that guards it. `look` and `other` have none.
 * Before Engine 29.7, every failed pull ends as `No such image`, and only the engine's log has the reason.
 * With containerd's image store, an error has the registry's message without its code, sometimes on two lines.
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Prepare), daemon/containerd/image_pull.go,
 * daemon/containerd/registry_errors.go, daemon/internal/distribution/errors.go; containerd/containerd core/remotes/docker
 */
export const PULL: ErrorStep = {
  name: 'pull',
  marker:
    /^unauthorized: |^authentication required - |failed to resolve reference|error from registry: |(?:Get|Head) "?https?:\/\/[^\s/]+\/v2\/|failed to (?:register|extract) layer|error pulling image|io\.containerd\.content\./,
  // A task with a container has its image.
  isPossible: ({ state, containerId }) => containerId === '' && state !== 'failed',
  errors: [
    {
      sentence: /^No such image: sha256:/,
      cause: ({ node }) => `The service names an image by its ID, which can't be pulled, and ${node} does not have it`,
      fixes: () => [advise('run-elsewhere', 'Push the image, and give the service its name and tag')],
    },
    {
      sentence: /^No such image|no matching manifest for |image operating system "\w+" cannot be used/,
      isRuledOut: failure => guessImageSystem(failure) === null,
      cause: failure =>
        `${failure.node} runs ${capitalise(findNodeSystem(failure))}, and the image is probably only for ${capitalise(guessImageSystem(failure) ?? '')}`,
      guess: () => 'The service has no list of platforms, so Swarm uses any node',
      fixes: failure => [keepOnSystem(guessImageSystem(failure) ?? ''), pullByHand(failure)],
    },
    withPrunedBuildHint({
      sentence: /^No such image/,
      cause: failure => `${failure.node} could not pull the image`,
      guess: guessPullFailure,
      brief: () => 'no such image, or no access to its registry',
      fixes: failure => [
        pullByHand(failure),
        ...(isOnlyTagNew(failure) ? [CORRECT_TAG] : sendLogin(failure)),
        ...replaceDigest(failure, { isCertain: false }),
      ],
    }),
    {
      sentence: /toomanyrequests: |pull rate limit|429 Too Many Requests|from registry: too many requests/i,
      cause: ({ node }) => `The registry limits how many images ${node} may pull`,
      fixes: failure => [...sendLogin(failure), advise('other', 'Or use a mirror of the registry')],
    },
    {
      sentence: /no basic auth credentials/,
      cause: ({ node }) => `The registry needs a login, and ${node} got none with the service`,
      fixes: sendLogin,
    },
    withPrunedBuildHint({
      sentence:
        /pull access denied|^denied: |requested access to the resource is denied|from registry: (?:denied|access forbidden)/,
      cause: explainRefusal,
      fixes: sendLogin,
    }),
    {
      sentence: /no matching manifest for |was found but (?:its platform \S+ )?does not match the specified platform/,
      cause: ({ node }) => `The image has no version for the platform of ${node}`,
      fixes: () => [advise('run-elsewhere', 'Build the image for this platform')],
    },
    {
      sentence: /manifest unknown|^manifest for \S+ not found|^failed to resolve reference \S+ \S+: not found$/,
      cause: failure => `The registry does not have this ${hasDigest(failure) ? 'digest' : 'name or tag'}`,
      fixes: failure => (hasDigest(failure) ? replaceDigest(failure, { isCertain: true }) : [CORRECT_TAG]),
    },
    {
      sentence: /repository name not known to registry/,
      cause: () => 'The registry does not have this repository',
      fixes: () => [advise('other', 'Correct the name of the image, or push it')],
    },
    {
      sentence: /from registry: service unavailable/,
      cause: () => 'The registry reports that it is unavailable',
      fixes: () => [advise('look', 'Check the registry and its storage')],
    },
    {
      sentence: /(?:received unexpected HTTP status|unexpected status from .*): (5\d\d)\b/,
      cause: (_, status) => `The registry or its proxy answers with the server error ${status}`,
      fixes: () => [advise('look', 'Check the registry and its proxy')],
    },
    {
      sentence: /filesystem layer verification failed/,
      cause: ({ node }) => `A layer that ${node} downloaded does not match its digest`,
      fixes: failure => [pullByHand(failure), advise('other', 'If it fails on all nodes, push the image again')],
    },
  ],
  // Tried after `errors`, and only if `marker` matches: other steps of a task fail with the same words.
  details: [
    DISK_FULL,
    {
      sentence: /\bunauthorized(?:: |$)|: denied(?:: |$)|authentication required|401 Unauthorized|403 Forbidden/,
      cause: ({ node }) => `The registry or its proxy refused ${node}`,
      guess: () => 'Usually the login is missing or has expired',
      fixes: sendLogin,
    },
    {
      sentence: /x509: certificate has expired/,
      cause: ({ node }) => `The certificate of the registry has expired, or the clock of ${node} is wrong`,
      fixes: ({ node }) => [advise('other', `Renew the certificate, or set the clock of ${node}`)],
    },
    {
      sentence: /x509: certificate signed by unknown authority/,
      cause: ({ node }) => `${node} does not trust the certificate of the registry`,
      fixes: ({ node }) => [advise('other', `On ${node}, put the registry's CA into /etc/docker/certs.d/HOST/ca.crt`)],
    },
    {
      sentence: /x509: certificate is valid for .*, not (\S+)/,
      cause: (_, host) => `The certificate of the registry is not for the name ${host}`,
      fixes: () => [advise('other', 'Give the registry a certificate for this name, or correct the name of the image')],
    },
    {
      sentence: /server gave HTTP response to HTTPS client/,
      cause: ({ node }) => `The registry has no TLS, and ${node} requires it`,
      fixes: ({ node }) => [
        advise(
          'other',
          `Give the registry a certificate. Only in a trusted network, list it in insecure-registries on ${node}`,
        ),
      ],
    },
    {
      sentence: /\blookup ([^\s:]+)(?: on |: )/,
      cause: ({ node }, host) => `${node} can't resolve ${host}`,
      fixes: ({ node }, host) => [runOnNode('look', node, 'check the name and the DNS', 'getent hosts', host)],
    },
    {
      sentence:
        /connection refused|no route to host|network is unreachable|i\/o timeout|handshake timeout|Client\.Timeout|deadline exceeded/,
      cause: ({ node }) => `${node} can't reach the registry or its proxy`,
      guess: formatWorkingNodes,
      fixes: failure => [
        advise('look', `Check the registry, and the firewall of ${failure.node}`),
        pullByHand(failure),
      ],
    },
  ],
}

/** The operating system that the image is probably made for. `null` if the node's system does not explain the failure. */
function guessImageSystem(failure: Failure): string | null {
  const { task, cluster } = failure
  const entry = cluster.serviceById.get(task.serviceId)
  if (entry === undefined || !mayChangeSystem(entry, cluster)) return null
  const usedSystems = listUsedSystems(entry, cluster)
  // Rejected tasks soon push the tasks that ran out of the history. Linux is then the best guess.
  const [imageSystem = 'linux'] = usedSystems
  const nodeSystem = findNodeSystem(failure)
  const mayNodeSystemFit = nodeSystem === '' || nodeSystem === imageSystem || usedSystems.includes(nodeSystem)
  const isImageSystemAllowed = listSystems(findAllowedNodes(entry.service, cluster.nodes)).includes(imageSystem)
  if (mayNodeSystemFit || !isImageSystemAllowed) return null
  // If nodes with the image's system reject the tasks too, the cause is another one, such as a wrong tag.
  const rejectingNodes = [...findRejectingNodes(entry).keys()].flatMap(id => cluster.nodeById.get(id) ?? [])
  return listSystems(rejectingNodes).includes(imageSystem) ? null : imageSystem
}

/** `''` if it is unknown. */
const findNodeSystem = ({ task, cluster }: Failure): string => cluster.nodeById.get(task.nodeId)?.node.platform.os ?? ''

const keepOnSystem = (os: string): Fix =>
  fixWithFlags(
    'other',
    `If the image is for ${capitalise(os)}, keep the service on such nodes`,
    '--constraint-add',
    formatSystemConstraint(os),
  )

const CORRECT_TAG: Fix = advise('other', 'Correct the tag of the image, or push it')

const hasDigest = ({ task }: Failure): boolean => task.image.includes('@')

/** The fix for a digest that the registry has deleted. It comes with a command only if the deletion is certain. */
function replaceDigest(failure: Failure, { isCertain }: { readonly isCertain: boolean }): readonly Fix[] {
  const { task, service } = failure
  // If the service has another image than the task, setting the task's image would undo that update.
  if (!hasDigest(failure) || service?.image !== task.image) return []
  const image = removeDigest(task.image)
  const hasTag = image !== repositoryOf(image)
  const step = hasTag ? `set the image to ${image} again, without the digest` : 'set an image that the registry has'
  if (!isCertain) return [advise('new-version', `If the registry has deleted the digest, ${step}`)]
  const fix = advise('new-version', capitaliseFirstLetter(step))
  return [hasTag ? { ...fix, flags: ['--image', image] } : fix]
}

/** Extends a row for images that were built on their node and never pushed. After a prune, no pull brings them back. */
function withPrunedBuildHint({ sentence, cause, guess, brief = cause, fixes }: KnownError): KnownError {
  const wasPruned = (failure: Failure): boolean => mayBePrunedBuild(failure) && hasImageRunOnNode(failure)
  return {
    sentence,
    cause: failure =>
      wasPruned(failure) ? `${failure.node} no longer has the image, and could not pull it` : cause(failure),
    guess: failure => {
      if (wasPruned(failure)) return 'If it was built there, a prune has probably deleted it'
      const hint = mayBePrunedBuild(failure) ? 'An image that was built there may have been pruned' : ''
      return joinSentences(guess?.(failure) ?? '', hint)
    },
    brief: failure => (wasPruned(failure) ? `${failure.node} no longer has the image` : brief(failure)),
    fixes: failure => {
      if (!mayBePrunedBuild(failure)) return fixes(failure)
      const build = advise('other', `If the image was built on ${failure.node}, build or deploy it again`)
      return hasImageRunOnNode(failure) ? [build, ...fixes(failure)] : [...fixes(failure), build]
    },
  }
}

/** An image with a digest comes from a registry. An image that runs on the node is not pruned. */
const mayBePrunedBuild = (failure: Failure): boolean =>
  !hasDigest(failure) && !listNodesRunningImage(failure).includes(failure.task.nodeId)

function hasImageRunOnNode(failure: Failure): boolean {
  const { task, service, cluster } = failure
  if (service === null) return false
  if (listNodesThatHadImage(failure).includes(task.nodeId)) return true
  // If the constraints allow only one node, a completed update must have run there.
  return hasCompletedUpdate(failure) && findAllowedNodes(service, cluster.nodes).length === 1
}

/** The IDs of the nodes where the service runs the image of the failed task. */
const listNodesRunningImage = ({ task, running }: Failure): readonly string[] =>
  running.flatMap(({ image, nodeId }) => (image === task.image ? nodeId : []))

/** The IDs of the nodes where the service has had a container of that image. `seen` adds tasks that Swarm has deleted. */
const listNodesThatHadImage = ({ task, seen, cluster }: Failure): readonly string[] =>
  [...(cluster.tasksByService.get(task.serviceId) ?? []), ...seen].flatMap(({ image, containerId, nodeId }) =>
    image === task.image && containerId !== '' ? nodeId : [],
  )

/**
 * Whether the update to this image has completed. That shows that the image has run, even if Swarm has deleted those tasks.
 * The failure action `continue` does not count: such an update also completes if its tasks fail.
 */
const hasCompletedUpdate = ({ task, service }: Failure): boolean =>
  service?.update?.state === 'completed' &&
  service.settings.updateConfig.failureAction !== 'continue' &&
  service.image === task.image

/** Guesses the reason behind `No such image`. A digest, or an image that has run, rules out a wrong name or tag. */
function guessPullFailure(failure: Failure): string {
  const { task, node, cluster } = failure
  const formatNodes = (ids: readonly string[]): string => formatNames(ids.map(id => formatNodeName(id, cluster)))
  const access = `${node} can't reach the registry or has no login`
  const notPushed = `so usually it was never pushed, or ${access}`
  if (hasDigest(failure)) return `It has a digest, so usually the registry has deleted it, or ${access}`
  const presentIds = listNodesRunningImage(failure)
  if (presentIds.includes(task.nodeId)) return 'Another task runs it there'
  if (presentIds.length > 0) return `It runs on ${formatNodes(presentIds)}, ${notPushed}`
  const formerIds = listNodesThatHadImage(failure)
  if (formerIds.length > 0) return `It has run on ${formatNodes(formerIds)}, ${notPushed}`
  if (hasCompletedUpdate(failure)) return `It has run before, ${notPushed}`
  return `Usually the ${isOnlyTagNew(failure) ? 'tag' : 'name or tag'} is wrong, or ${access}`
}

/** Whether tasks run other tags of the repository, and nothing shows that this tag exists. */
const isOnlyTagNew = (failure: Failure): boolean =>
  isRepositoryInUse(failure) &&
  !hasDigest(failure) &&
  listNodesRunningImage(failure).length === 0 &&
  !hasImageRun(failure)

const hasImageRun = (failure: Failure): boolean =>
  listNodesThatHadImage(failure).length > 0 || hasCompletedUpdate(failure)

const isRepositoryInUse = ({ task, running }: Failure): boolean =>
  running.some(({ image }) => repositoryOf(image) === repositoryOf(task.image))

/** Explains `access denied`. Registries give the same answer for a private repository and for one that does not exist. */
function explainRefusal(failure: Failure): string {
  const isNameRight = isRepositoryInUse(failure) || hasImageRun(failure)
  const reason = isNameRight ? 'the repository was never pushed' : 'the name is wrong'
  return `The registry refused the image to ${failure.node}: the login is missing or has expired, or ${reason}`
}

const pullByHand = ({ node, task }: Failure): Fix =>
  runOnNode('look', node, 'pull it to see why', 'docker pull', task.image)

/** The fix that gives the nodes the user's registry login, by an update of the service. Running tasks stay. */
function sendLogin({ service }: Failure): readonly Fix[] {
  if (service === null) return []
  return [
    {
      effect: 'other',
      instruction: 'If the registry needs a login, run docker login and send it with the service',
      flags: ['--with-registry-auth'],
      change: 'keeps-tasks',
    },
  ]
}
