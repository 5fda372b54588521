import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { buildServiceSpec } from '../../../source/operations/new-service/service-options.ts'
import { parseUpdateArguments } from '../../../source/operations/service-edit/update-arguments.ts'
import { applyFlags } from '../../../source/operations/service-edit/update-flags.ts'
import { seeded } from '../../helpers/properties.ts'
import { assertClearSentence, assertPlainData, damagedText } from '../../helpers/texts/damaged-input.ts'

const SPEC = buildServiceSpec({
  name: 'shop_web',
  image: 'nginx:1.27',
  options: ['--env', 'MODE=live', '--publish', '8080:80', '--constraint', 'node.role==worker'],
  args: [],
})

/** Returns the changed spec, a sentence, or `null` if only the docker CLI can read the arguments. */
function update(text: string) {
  const parsed = parseUpdateArguments(text)
  if (!parsed.ok) return parsed.error
  if (parsed.value.cliArgument !== null) return null
  const applied = applyFlags(parsed.value.flags, SPEC)
  return 'error' in applied ? `${applied.flag} ${applied.error}` : applied.spec
}

test('damaged arguments change the spec, need the docker CLI, or get a sentence', async () => {
  const samples = [
    '--image nginx:1.28 --replicas=3 --publish-rm 80 --publish-add published=443,target=443,mode=host',
    '--limit-cpu 0.5 --reserve-memory 512M --update-delay 1m30s --update-order start-first',
    `--env-rm MODE --env-add A="it's so" --constraint-rm node.role==worker --constraint-add 'node.labels.zone != a'`,
    '--secret-add source=shop_key,target=key,mode=0400 --config-add shop_nginx',
  ]
  for (const sample of samples) assert.equal(update(sample)?.Name, SPEC.Name, sample)
  const property = fc.property(damagedText(samples), text => {
    const outcome = update(text)
    if (typeof outcome === 'string') assertClearSentence(outcome, text)
    else assertPlainData(outcome)
  })
  await fc.assert(property, seeded(300))
})
