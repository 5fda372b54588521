import type { ObjectKind, Ref } from '../../../swarm/api/references.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource } from '../../state/resource.ts'
import { currentView, type DocumentOptions, screenKey, type View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { type DocumentLine, defaultDocumentOptions } from './document.ts'
import { type DocumentChanges, findDocumentChanges } from './document-changes.ts'
import { documentLines, maskedDocumentOf } from './document-lines.ts'
import type { DocumentView } from './mask-document.ts'

/** The inspected object and how it is shown. */
export type InspectedDocument = {
  readonly ref: Ref<ObjectKind>
  readonly options: DocumentOptions
  readonly view: DocumentView
  /** The last response of the engine. `null` before the first one, and if it is not an object. */
  readonly object: object | null
}

/** `null` on screens that do not inspect an object. */
export function findInspectedDocument(state: State): InspectedDocument | null {
  const view = currentView(state)
  const { kind, ref } = view.screen
  if (kind !== 'inspect' || ref === undefined) return null
  const options = optionsOf(view, ref)
  return {
    ref,
    options,
    view: { kind: ref.kind, format: options.format, isRevealed: isRevealed(state) },
    object: objectOf(findResource(state, ref)),
  }
}

const optionsOf = (view: View, { kind }: Ref<ObjectKind>): DocumentOptions =>
  view.documentOptions ?? defaultDocumentOptions(kind)

export const objectOf = (resource: Resource | null): object | null => {
  const value = resource?.value
  return typeof value === 'object' && value !== null ? value : null
}

/** The user has made masked values visible, until the screen is left. */
export const isRevealed = (state: State): boolean =>
  state.ui.navigation.revealedScreen === screenKey(currentView(state).screen)

/** Names the key for the masks, behind a heading. The past has no values to show. */
export const formatMaskHint = (state: State): string =>
  state.past === null
    ? keyHint(state, 'reveal', key => `  ${key} ${isRevealed(state) ? 'masks' : 'shows'} the values`)
    : ''

/** The lines on the screen. A folded value takes one line. */
export function listDocumentLines(state: State): readonly DocumentLine[] {
  const shown = findInspectedDocument(state)
  return shown?.object == null ? NO_LINES : documentLines(shown.object, shown.options.foldedPaths, shown.view)
}

const NO_LINES: readonly DocumentLine[] = []

export function countMaskedValues(state: State): number {
  const shown = findInspectedDocument(state)
  return shown?.object == null ? 0 : maskedDocumentOf(shown.object, shown.view).maskedCount
}

export function findChangesSinceOpened(state: State): DocumentChanges {
  const { inspectBaseline } = state.swarm
  const shown = findInspectedDocument(state)
  return shown?.object == null || inspectBaseline?.value == null
    ? NO_CHANGES
    : findDocumentChanges(inspectBaseline.value, shown.object)
}

const NO_CHANGES: DocumentChanges = { changedPaths: new Set(), parentPaths: new Set() }
