import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { suggestWord } from '../../basics/text.ts'
import type { Engine } from '../../engine/engine.ts'
import type { EditProblem } from '../../operations/service-edit/check-edit.ts'
import type { SpecEdit } from '../../operations/service-edit/merge-specs.ts'
import { listNewReferences, pathOfReferences, setReferenceId } from '../../operations/service-edit/references.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { readSecretList } from '../../swarm/snapshot/secret.ts'

/** Gives the new secrets and configs of an edit their IDs. */
export async function lookUpReferences(engine: Engine, edit: SpecEdit, clock: Clock): Promise<SpecEdit | EditProblem> {
  let { after } = edit
  for (const [kind, references] of Map.groupBy(listNewReferences(edit), reference => reference.kind)) {
    const noun = kind === 'Secret' ? 'secret' : 'config'
    const answer = await withTimeout(clock, LIMITS.callsMs.fetch, signal =>
      engine.fetchResource({ kind: `${noun}s` }, signal),
    )
    if (!answer.ok)
      return { path: pathOfReferences(kind), text: `Can't list the ${noun}s: ${explainEngineProblem(answer.problem)}` }
    const ids = new Map(readSecretList(answer.value).map(({ name, id }) => [name, id]))
    for (const reference of references) {
      const { name, path } = reference
      const id = ids.get(name)
      if (id === undefined)
        return {
          path: [...path, `${kind}Name`],
          text: `There is no ${noun} "${name}": ${suggestWord(name, [...ids.keys()], `see :${noun}s`)}`,
        }
      after = setReferenceId(after, reference, id)
    }
  }
  return { ...edit, after }
}
