import { incrementCounter } from '../../basics/exact-json.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { asUint64 } from '../../swarm/snapshot/read-field.ts'
import { listSettingChanges } from '../consequences/setting-changes.ts'
import { type SpecEdit, writePath } from './merge-specs.ts'
import { completeReferences } from './references.ts'
import { type AppliedFlags, type EditableSetting, type Flag, type FlagError, FORCE } from './setting.ts'
import { findSettingOfFlag, IMAGE_PATH, imageOf, listSettingsOf, VARIABLES } from './settings.ts'
import { listVariableChanges, toVariableFlag, type VariableChange } from './variables.ts'

/** Changes a spec as the docker CLI does with these flags. */
export function applyFlags(flags: readonly Flag[], spec: ApiServiceSpec): AppliedFlags | FlagError {
  let applied: AppliedFlags = { spec, flags: [] }
  for (const [setting, own] of Map.groupBy(flags, ([name]) => findSettingOfFlag(name))) {
    if (setting === undefined || !listSettingsOf(spec).includes(setting))
      return { flag: own[0]?.[0] ?? '', error: "can't be used with the mode of this service" }
    const next = setting.apply(own, applied.spec)
    if ('error' in next) return next
    applied = { spec: next.spec, flags: [...applied.flags, ...next.flags] }
  }
  return applied
}

/** Adds `--force`, so that Swarm replaces all tasks whatever else changes. */
export function addForce({ spec, flags }: AppliedFlags): AppliedFlags {
  const counter = incrementCounter(asUint64(spec.TaskTemplate?.ForceUpdate))
  return { spec: writePath(spec, ['TaskTemplate', 'ForceUpdate'], counter), flags: [...flags, [FORCE, '']] }
}

/** Changes a spec to the texts of its settings, and changes its variables. */
export function applyTexts(
  textOf: (setting: EditableSetting) => string,
  variables: readonly VariableChange[],
  spec: ApiServiceSpec,
): AppliedFlags | FlagError {
  const flags: Flag[] = []
  for (const setting of listSettingsOf(spec)) {
    if (setting === VARIABLES) flags.push(...variables.map(toVariableFlag))
    const text = textOf(setting)
    if (text === setting.format(spec)) continue
    const own = setting.toFlags(text.trim(), spec)
    if (!own.ok) return { flag: setting.flags[0] ?? '', error: own.error }
    flags.push(...own.value)
  }
  return applyFlags(flags, spec)
}

/** The flags that make the same changes, apart from the image. `null` if the form's flags can't make all of them. */
export function findFlags(edit: SpecEdit): readonly Flag[] | null {
  const { before } = edit
  const after = writePath(completeReferences(edit), IMAGE_PATH, imageOf(before))
  const applied = applyTexts(setting => setting.format(after), listVariableChanges(edit), before)
  if ('error' in applied) return null
  const isComplete = listSettingChanges(completeReferences({ before, after: applied.spec }), after).length === 0
  return isComplete && (applied.flags.length > 0 || isSameSpec(before, after)) ? applied.flags : null
}
