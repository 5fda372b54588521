import { LoginGuard } from '../engine/ssh/login-guard.ts'
import { isRefusedLogin } from '../swarm/connection/ssh-refusal.ts'
import { hasNodeRefusedLogin, type NodeProblem, type NodeResult } from '../swarm/nodes/node-problem.ts'
import type { NodeTarget } from '../swarm/nodes/node-target.ts'

/**
 * The ssh logins of one user at the nodes. A key that one node refuses is usually refused by all. So the first login
 * runs alone, and after a refusal no node is tried until `allow`.
 */
export class NodeLogins {
  /** Also stops a link whose connection has ended from logging in again. A wrong host key concerns only one node. */
  readonly guard = new LoginGuard({ isRefusal: isRefusedLogin })
  #hasSucceeded = false
  #refusal: { readonly node: NodeTarget['node']; readonly problem: NodeProblem } | null = null
  #queue: Promise<unknown> = Promise.resolve()

  /** Calls `logIn` when it is this node's turn, unless a login was refused. */
  attempt<T>(node: NodeTarget['node'], logIn: () => Promise<NodeResult<T>>): Promise<NodeResult<T>> {
    const turn = this.#queue.then(async () => {
      const result = this.#tryNow(node, logIn)
      if (!this.#hasSucceeded) await result
      // Wrapped, so that the next node does not wait for the result.
      return { result }
    })
    this.#queue = turn
    return turn.then(({ result }) => result)
  }

  allow(): void {
    this.guard.allow()
    if (this.#refusal !== null) this.#hasSucceeded = false
    this.#refusal = null
  }

  async #tryNow<T>(node: NodeTarget['node'], logIn: () => Promise<NodeResult<T>>): Promise<NodeResult<T>> {
    if (this.#refusal !== null) {
      const { node: refusing, problem } = this.#refusal
      const isSame = refusing.id === node.id
      return { ok: false, problem: isSame ? problem : { kind: 'not-tried', refusedBy: refusing.name, problem } }
    }
    const result = await logIn()
    if (result.ok) this.#hasSucceeded = true
    else this.report(node, result.problem)
    return result
  }

  /** Stores the problem if it is the first refusal. */
  report(node: NodeTarget['node'], problem: NodeProblem): void {
    if (hasNodeRefusedLogin(problem)) this.#refusal ??= { node, problem }
  }
}
