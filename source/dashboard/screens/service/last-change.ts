import { memoizeLast } from '../../../basics/memoize.ts'
import { formatCount } from '../../../basics/text.ts'
import { listSettingChanges, replaceNetworkId } from '../../../operations/consequences/setting-changes.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { MASK } from '../../../swarm/masking/masking.ts'
import { toEffectiveSpec } from '../../../swarm/rules/effective-spec.ts'
import { diffSpecs, type SettingChange, whyNothingDiffers } from '../../../swarm/snapshot/diff-specs.ts'
import { readNetworkList } from '../../../swarm/snapshot/network.ts'
import { wasRolledBack } from '../../../swarm/snapshot/service.ts'
import { span } from '../../../text/row.ts'
import { DANGER, GOOD, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, heading } from '../../components/facts/fact.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { formatMaskHint, isRevealed } from '../inspect/inspected-document.ts'
import { findShownService } from '../shown-service.ts'

/**
 * The page about the last change of a service's spec. It uses the reading: an inspected service has default values in
 * its present spec only, which would all look new.
 */
export function lastChangeFacts(state: State): readonly Fact[] {
  const service = findShownService(state)
  return service === null
    ? []
    : factsOf(
        service,
        findResource(state, { kind: 'networks' }),
        state.past === null && isRevealed(state),
        formatMaskHint(state),
      )
}

/** Whether the page masks values that the user can reveal. */
export function hasSecretChanges(state: State): boolean {
  const { present, previous } = findShownService(state)?.service.specs ?? {}
  return (
    state.past === null &&
    previous != null &&
    listSettingChanges(previous, present).some(({ masked }) => masked !== null)
  )
}

const factsOf = memoizeLast(
  (entry: ClusterService, networks: Resource | null, showsValues: boolean, maskHint: string): readonly Fact[] => {
    const { present, previous } = entry.service.specs
    if (typeof previous !== 'object' || previous === null) return noPreviousSpecFacts(entry)
    const known = readNetworkList(networks?.value)
    const settings = diffSpecs(toEffectiveSpec(previous), toEffectiveSpec(present)).map(setting =>
      replaceNetworkId(setting, known),
    )
    const changed = settings.filter(isChanged).length
    return [
      heading(
        changed === 0
          ? NOTHING_DIFFERS[whyNothingDiffers(previous, present)]
          : `${formatCount(changed, 'setting')} changed`,
        span(wasRolledBack(entry.service) ? '  by the rollback' : '', QUIET),
        span(settings.some(setting => setting.masked !== null && isChanged(setting)) ? maskHint : '', QUIET),
      ),
      ...settingLines(showsValues ? settings.map(setting => ({ ...setting, masked: null })) : settings),
    ]
  },
)

const NOTHING_DIFFERS = {
  same: 'No settings changed',
  'same as recorded': 'No settings changed, as far as they are recorded',
  'other form': 'Only an order, empty settings or defaults changed',
} as const

/** An automatic rollback leaves no previous spec to compare with: it restored that spec. */
function noPreviousSpecFacts(entry: ClusterService): readonly Fact[] {
  const text = wasRolledBack(entry.service)
    ? 'rolled back: Swarm keeps no earlier settings to compare with'
    : 'never changed since it was created'
  return [{ id: 'never', label: '', parts: [span(text, QUIET)] }]
}

const isChanged = ({ before, after }: SettingChange): boolean => before !== after

/** A line with their number replaces unchanged settings that follow each other. */
function settingLines(settings: readonly SettingChange[]): readonly Fact[] {
  const lines: Fact[] = []
  let unchangedCount = 0
  for (const setting of settings) {
    if (!isChanged(setting)) unchangedCount++
    else {
      if (unchangedCount > 0) lines.push(unchangedLine(unchangedCount, setting.title))
      unchangedCount = 0
      lines.push(...changeLines(setting))
    }
  }
  return unchangedCount > 0 ? [...lines, unchangedLine(unchangedCount, '')] : lines
}

const unchangedLine = (count: number, before: string): Fact => ({
  id: `same before ${before}`,
  label: '',
  parts: [span(`  ${formatCount(count, 'setting')} unchanged`, QUIET)],
})

function changeLines(change: SettingChange): readonly Fact[] {
  const { title } = change
  const { before, after } = change.masked ?? change
  if (before === MASK && after === MASK) {
    return [{ id: `~ ${title}`, label: '', parts: [span(`~ ${title}=${MASK} → ${MASK}`, WARNING)] }]
  }
  const formatValue = (value: string) => (value === MASK ? `=${MASK}` : value === '' ? '' : `: ${value}`)
  return [
    ...(before === null
      ? []
      : [{ id: `- ${title}`, label: '', parts: [span(`- ${title}${formatValue(before)}`, DANGER)], copies: title }]),
    ...(after === null
      ? []
      : [{ id: `+ ${title}`, label: '', parts: [span(`+ ${title}${formatValue(after)}`, GOOD)], copies: title }]),
  ]
}
