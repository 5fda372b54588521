import { formatNames } from '../../basics/name-lists.ts'
import { capitalise, capitaliseFirstLetter } from '../../basics/text.ts'
import { formatSystemConstraint, listSystems, listUsedSystems, mayChangeSystem } from '../cluster/operating-systems.ts'
import { findAllowedNodes } from '../cluster/placement.ts'
import { findRejectingNodes } from '../cluster/replacement.ts'
import { removeDigest, repositoryOf } from '../rules/images.ts'
import { formatNodeName } from '../snapshot/task.ts'
import type { KnownError } from './known-error.ts'
import { advise, DISK_FULL, type ErrorStep, type Failure, type Fix, fixWithFlags, runOnNode } from './known-error.ts'

/**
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
      fixes: () => [advise('other', 'Push the image, and give the service its name and tag')],
    },
    {
      sentence: /^No such image|no matching manifest for |image operating system "\w+" cannot be used/,
      isRuledOut: failure => findOwnSystem(failure) === null,
      cause: failure =>
        `${failure.node} runs ${capitalise(findNodeSystem(failure))}, and the image is probably only for ${capitalise(findOwnSystem(failure) ?? '')}. The service has no list of platforms, so Swarm uses any node`,
      fixes: failure => [keepOnSystem(findOwnSystem(failure) ?? ''), pullByHand(failure)],
    },
    addLocalBuild({
      sentence: /^No such image/,
      cause: failure => `${failure.node} could not pull the image. ${guessPullFailure(failure)}`,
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
    addLocalBuild({
      sentence:
        /pull access denied|^denied: |requested access to the resource is denied|from registry: (?:denied|access forbidden)/,
      cause: explainRefusal,
      fixes: sendLogin,
    }),
    {
      sentence: /no matching manifest for |was found but (?:its platform \S+ )?does not match the specified platform/,
      cause: ({ node }) => `The image has no version for the platform of ${node}`,
      fixes: () => [advise('other', 'Build the image for this platform')],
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
  details: [
    DISK_FULL,
    {
      sentence: /\bunauthorized(?:: |$)|: denied(?:: |$)|authentication required|401 Unauthorized|403 Forbidden/,
      cause: ({ node }) => `The registry or its proxy refused ${node}. Usually the login is missing or has expired`,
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
      cause: ({ node, workingNodes }) =>
        `${node} can't reach the registry or its proxy${workingNodes && `. The same version runs on ${workingNodes}`}`,
      fixes: failure => [
        advise('look', `Check the registry, and the firewall of ${failure.node}`),
        pullByHand(failure),
      ],
    },
  ],
}

/**
 * The operating system for which the image is probably made, if the task's node has another one. `null` otherwise. Rejected
 * tasks soon replace the history, and without one Linux is the best guess.
 */
function findOwnSystem(failure: Failure): string | null {
  const { task, cluster } = failure
  const entry = cluster.serviceById.get(task.serviceId)
  if (entry === undefined || !mayChangeSystem(entry, cluster)) return null
  const used = listUsedSystems(entry, cluster)
  const [system = 'linux'] = used
  const isAllowed = listSystems(findAllowedNodes(entry.service, cluster.nodes)).includes(system)
  // A wrong tag fails there too.
  const rejecting = [...findRejectingNodes(entry).keys()].flatMap(id => cluster.nodeById.get(id) ?? [])
  if (!isAllowed || listSystems(rejecting).includes(system)) return null
  return [system, ...used, ''].includes(findNodeSystem(failure)) ? null : system
}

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

/** For a digest that the registry has deleted. A guess gets no command. The image of an old task would undo an update. */
function replaceDigest(failure: Failure, { isCertain }: { readonly isCertain: boolean }): readonly Fix[] {
  const { task, service } = failure
  if (!hasDigest(failure) || service?.image !== task.image) return []
  const image = removeDigest(task.image)
  const hasTag = image !== repositoryOf(image)
  const step = hasTag ? `set the image to ${image} again, without the digest` : 'set an image that the registry has'
  if (!isCertain) return [advise('new-version', `If the registry has deleted the digest, ${step}`)]
  const fix = advise('new-version', capitaliseFirstLetter(step))
  return [hasTag ? { ...fix, flags: ['--image', image] } : fix]
}

/** An image without a digest may have been built on its node. After a prune, no pull brings it back. */
function addLocalBuild({ sentence, cause, fixes }: KnownError): KnownError {
  return {
    sentence,
    cause: failure => {
      if (hasLostImage(failure))
        return `${failure.node} no longer has the image, and could not pull it. If it was built there, a prune has probably deleted it`
      return mayBeLocalBuild(failure)
        ? `${cause(failure)}. An image that was built there may have been pruned`
        : cause(failure)
    },
    fixes: failure => {
      const build = advise('other', `If the image was built on ${failure.node}, build or deploy it again`)
      if (hasLostImage(failure)) return [build, ...fixes(failure)]
      return mayBeLocalBuild(failure) ? [...fixes(failure), build] : fixes(failure)
    },
  }
}

const mayBeLocalBuild = ({ task, running }: Failure): boolean =>
  !task.image.includes('@') && !running.some(({ image, nodeId }) => image === task.image && nodeId === task.nodeId)

/** Whether the image has run on the node. */
function hasLostImage(failure: Failure): boolean {
  const { task, service, cluster } = failure
  if (service === null || !mayBeLocalBuild(failure)) return false
  return (
    listNodesThatHadImage(failure).includes(task.nodeId) ||
    (hasCompletedUpdate(failure) && findAllowedNodes(service, cluster.nodes).length === 1)
  )
}

/** Returns their IDs. */
const listNodesThatHadImage = ({ task, seen, cluster }: Failure): readonly string[] =>
  [...(cluster.tasksByService.get(task.serviceId) ?? []), ...seen].flatMap(({ image, containerId, nodeId }) =>
    image === task.image && containerId !== '' ? nodeId : [],
  )

/**
 * Whether an update shows that the image has run, also after rejected tasks have replaced the history. With `continue`, an
 * update completes even if its tasks fail.
 */
const hasCompletedUpdate = ({ task, service }: Failure): boolean =>
  service?.update?.state === 'completed' &&
  service.settings.updateConfig.failureAction !== 'continue' &&
  service.image === task.image

/** A digest, or a task that has had a container, shows that the name and the tag are right. */
function guessPullFailure(failure: Failure): string {
  const { task, node, running, cluster } = failure
  const access = `${node} can't reach the registry or has no login`
  if (hasDigest(failure)) return `It has a digest, so usually the registry has deleted it, or ${access}`
  const holders = running.filter(({ image }) => image === task.image)
  if (holders.some(({ nodeId }) => nodeId === task.nodeId)) return 'Another task runs it there'
  const names = formatNames(holders.map(({ nodeId }) => formatNodeName(nodeId, cluster)))
  if (names !== '') return `It runs on ${names}, so usually it was never pushed, or ${access}`
  const earlier = listNodesThatHadImage(failure).map(id => formatNodeName(id, cluster))
  if (earlier.length > 0) return `It has run on ${formatNames(earlier)}, so usually it was never pushed, or ${access}`
  if (hasCompletedUpdate(failure)) return `It has run before, so usually it was never pushed, or ${access}`
  return `Usually the ${isOnlyTagNew(failure) ? 'tag' : 'name or tag'} is wrong, or ${access}`
}

/** Whether tasks run other tags of the repository, and nothing shows that this tag exists. */
const isOnlyTagNew = (failure: Failure): boolean =>
  isRepositoryInUse(failure) &&
  !hasDigest(failure) &&
  failure.running.every(({ image }) => image !== failure.task.image) &&
  listNodesThatHadImage(failure).length === 0

const isRepositoryInUse = ({ task, running }: Failure): boolean =>
  running.some(({ image }) => repositoryOf(image) === repositoryOf(task.image))

/** Registries give the same answer for a private repository and for one that does not exist. */
function explainRefusal(failure: Failure): string {
  const isNameRight =
    isRepositoryInUse(failure) || listNodesThatHadImage(failure).length > 0 || hasCompletedUpdate(failure)
  const reason = isNameRight ? 'the repository was never pushed' : 'the name is wrong'
  return `The registry refused the image to ${failure.node}: the login is missing or has expired, or ${reason}`
}

const pullByHand = ({ node, task }: Failure): Fix =>
  runOnNode('look', node, 'pull it to see why', 'docker pull', task.image)

/** Nodes receive the login of the user who updates the service, if the command sends it. Running tasks stay. */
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
