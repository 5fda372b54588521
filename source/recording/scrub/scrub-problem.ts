import { assertNever } from '../../basics/assert-never.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { Replacers } from './rules.ts'
import { TEXT_LEFT_OUT } from './scrub-text.ts'

/** Replaces the names and texts in a problem with an engine. The kind stays the same. */
type ScrubProblem = <Problem extends EngineProblem>(problem: Problem) => Problem

export function createProblemScrubber({ names, replaceSentences }: Replacers): ScrubProblem {
  return problem => replaceProblem(problem) as typeof problem

  function replaceProblem(problem: EngineProblem): EngineProblem {
    switch (problem.kind) {
      case 'no-socket':
        return { ...problem, path: names.replacePath(problem.path) }
      case 'permission-denied':
        return { ...problem, path: names.replacePath(problem.path), group: problem.group === '' ? '' : 'docker' }
      case 'refused':
      case 'other-swarm':
        return { ...problem, address: names.replaceHost(problem.address) }
      case 'unreachable':
      case 'tls':
        return { ...problem, address: names.replaceHost(problem.address), detail: replaceSentences(problem.detail) }
      case 'proxy': {
        const { proxy, address, reason } = problem
        return {
          ...problem,
          proxy: names.replaceHost(proxy),
          address: names.replaceHost(address),
          reason: replaceSentences(reason),
        }
      }
      case 'host-not-found':
        return { ...problem, host: names.replaceHost(problem.host) }
      case 'ssh':
        return {
          ...problem,
          target: names.replaceHost(problem.target),
          stderr: problem.stderr === '' ? '' : TEXT_LEFT_OUT,
        }
      case 'shell-output':
        return { ...problem, target: names.replaceHost(problem.target), text: problem.text === '' ? '' : TEXT_LEFT_OUT }
      case 'not-a-swarm':
      case 'locked':
        return { ...problem, node: replaceNode(problem.node) }
      case 'worker':
      case 'joining':
        return { ...problem, node: replaceNode(problem.node), managers: problem.managers.map(replaceAddress) }
      case 'not-ready':
      case 'swarm-failed':
      case 'certificate-expired':
        return { ...problem, node: replaceNode(problem.node), detail: replaceSentences(problem.detail) }
      case 'api-too-old':
        return { ...problem, found: keepVersion(problem.found), needed: keepVersion(problem.needed) }
      case 'api-version-refused':
        return { ...problem, detail: replaceSentences(problem.detail) }
      case 'no-leader': {
        const { managers, ownAddress } = problem
        const replacedManagers = managers === undefined ? {} : { managers: managers.map(replaceAddress) }
        return {
          ...problem,
          detail: replaceSentences(problem.detail),
          ...replacedManagers,
          ...(ownAddress !== undefined && { ownAddress: replaceAddress(ownAddress) }),
        }
      }
      case 'hanging':
        return { ...problem, node: replaceNode(problem.node), paths: problem.paths.map(replaceApiPath) }
      case 'bad-answer':
      case 'closed':
        return { ...problem, path: replaceApiPath(problem.path), detail: replaceSentences(problem.detail) }
      case 'list-too-large':
        // A vendor's build can have any name after the numbers.
        return { ...problem, path: replaceApiPath(problem.path), version: /^[\d.]*/.exec(problem.version)?.[0] ?? '' }
      case 'over-limit':
      case 'forbidden':
        return { ...problem, path: replaceApiPath(problem.path) }
      case 'http':
        return { ...problem, message: replaceSentences(problem.message) }
      case 'configuration':
        return { ...problem, text: replaceSentences(problem.text) }
      default:
        return assertNever(problem)
    }
  }

  /** Keeps the paths of the Engine API that contain no name or ID. */
  function replaceApiPath(path: string): string {
    return /^\/(?:_ping|info|version|swarm|nodes|services|tasks|networks|volumes|secrets|configs|events)$/.test(path)
      ? path
      : names.replacePath(path)
  }

  function replaceAddress(address: string): string {
    return names.replaceAddress(address) || names.replaceHost(address)
  }

  function replaceNode(name: string): string {
    return names.findName(name) ?? names.replaceNode(name)
  }
}

const keepVersion = (text: string): string => /^\d{1,4}\.\d{1,4}$/.exec(text)?.[0] ?? TEXT_LEFT_OUT
