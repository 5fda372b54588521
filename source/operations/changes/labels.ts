import { formatNames } from '../../basics/name-lists.ts'
import { getField } from '../../basics/objects.ts'
import type { ShellWord } from '../../basics/shell-command.ts'
import type { Labels } from '../../swarm/api/field.ts'
import { hasSecretPart, maskSetting } from '../../swarm/masking/mask-text.ts'
import { type Consequence, effect } from '../consequences/consequence.ts'
import type { LabelChange } from '../progress/recorded-values.ts'

/**
 * Returns the reason why the labels of `owner` need no change or can't be changed, or `null`.
 * Source: docker/cli cli/command/node/update.go
 */
export function guardLabels(change: LabelChange, owner: string, labels: Labels): string | null {
  const missing = change.unset.filter(name => !Object.hasOwn(labels, name))
  if (missing.length > 0) {
    const present = Object.keys(labels)
    return `${owner} has no label ${formatNames(missing)}; its labels: ${present.length === 0 ? 'none' : formatNames(present)}`
  }
  return areLabelsSet(change, labels) ? `${owner} already has these labels` : null
}

/** Whether the labels are as after the change. */
export const areLabelsSet = ({ set, unset }: LabelChange, labels: Labels): boolean =>
  Object.entries(set).every(([name, value]) => getField(labels, name) === value) &&
  unset.every(name => !Object.hasOwn(labels, name))

export const changeLabels = ({ set, unset }: LabelChange, labels: Labels | null | undefined): Labels =>
  Object.fromEntries(Object.entries({ ...labels, ...set }).filter(([name]) => !unset.includes(name)))

export function explainLabelChange({ set, unset }: LabelChange, labels: Labels): readonly Consequence[] {
  const present = (name: string) => formatValue(name, labels[name] ?? '')
  return [
    ...Object.entries(set).map(([name, value]) =>
      effect(
        Object.hasOwn(labels, name)
          ? `Label ${name}: ${present(name)} → ${formatValue(name, value)}`
          : `Adds the label ${name}: ${formatValue(name, value)}`,
      ),
    ),
    ...unset.map(name => effect(`Removes the label ${name}: ${present(name)}`)),
  ]
}

const formatValue = (name: string, value: string): string => (value === '' ? '(empty)' : maskSetting(name, value))

/** The options of `docker node update` and `docker service update`. */
export const formatLabelOptions = ({ set, unset }: LabelChange): readonly ShellWord[] => [
  ...formatLabelWords('--label-add', set),
  ...unset.flatMap(name => ['--label-rm', name]),
]

/** Secret values are masked. */
export const formatLabelWords = (option: string, labels: Labels): readonly ShellWord[] =>
  Object.entries(labels).flatMap(([name, value]) => [
    option,
    hasSecretPart(name, value) ? { maskedAfter: `${name}=` } : `${name}=${value}`,
  ])
