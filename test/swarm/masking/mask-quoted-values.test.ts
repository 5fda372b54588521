import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOutputMasker } from '../../../source/swarm/masking/mask-output.ts'
import { maskQuotedValues } from '../../../source/swarm/masking/mask-quoted-values.ts'
import { maskTextStrictly } from '../../../source/swarm/masking/mask-text.ts'
import { NO_KNOWN_VALUES } from '../../../source/swarm/masking/mask-variables.ts'
import { QUOTING_ERRORS } from '../../helpers/texts/notations.ts'

const maskOutput = createOutputMasker([], NO_KNOWN_VALUES)

test('an error keeps all its words except the quoted value', () => {
  for (const [name, write] of Object.entries(QUOTING_ERRORS)) {
    const [before, after] = [write('two "words\''), write('•••')].map(error => `first\n${error}\nlast`)
    if (name !== 'template') assert.equal(maskQuotedValues(before), after, name)
    for (const mask of [maskQuotedValues, maskTextStrictly, maskOutput])
      assert.doesNotMatch(mask(before), /two|words/, name)
  }
  assert.equal(maskQuotedValues(QUOTING_ERRORS.template('x')), 'expanding env "A=•••": template: •••')
})

test('errors without a value stay as they are', () => {
  for (const error of [
    'invalid interpolation format for services.db.environment.DB_PASSWORD: "required variable DB_PASSWORD is missing a value: see .env"; you may need to escape any $ with another $',
    'invalid environment variable: name cannot be empty',
    'invalid argument "99999:x" for "-p, --publish" flag: invalid containerPort: x',
    'yaml: line 6: found character that cannot start any token',
  ])
    assert.equal(maskOutput(error), error)
})
