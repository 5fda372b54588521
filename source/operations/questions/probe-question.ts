import { formatRoundedDuration } from '../../basics/durations.ts'
import { formatList } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { explainNoProbe, listRemovalCommands, PROBE_LIFETIME_MS } from '../../swarm/network/probes.ts'
import { effect, toDetailLine, toSummaryLine } from '../consequences/consequence.ts'
import { listConsequences } from './create-question.ts'
import type { Question, SendProbes } from './question.ts'

export function askBeforeProbes(action: SendProbes, { nodes }: Cluster): Question {
  const { image, network, expired } = action
  const count = nodes.filter(({ node }) => explainNoProbe(node) === null).length
  const names = expired.map(({ name }) => name)
  return {
    action,
    title: 'Send test packets between the nodes?',
    ...listConsequences([
      ...(names.length === 0
        ? []
        : [toSummaryLine(max => `Removes probes past their time limit: ${formatList(names, max)}`)]),
      toSummaryLine(`Pulls and runs ${image} on ${formatCount(count, 'node')}, in a temporary network`),
      toSummaryLine(
        `Removes all of it afterwards; probes also end by themselves after ${formatRoundedDuration(PROBE_LIFETIME_MS)}`,
      ),
      effect('For another image: :check-network --traffic --image IMAGE'),
      toDetailLine(
        `The temporary network has the MTU and the encryption of ${network ?? 'each overlay network in turn'}`,
      ),
      toDetailLine('The pulled image stays on the nodes'),
    ]),
    commands: [
      ...listRemovalCommands(expired),
      formatShellCommand(
        ['swarmtop', 'check-network', '--traffic', '--image', image],
        network === null ? [] : [network],
      ),
    ],
    confirmation: { kind: 'default-no' },
  }
}
