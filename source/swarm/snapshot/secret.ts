import { parseTime } from '../../basics/durations.ts'
import type { Labels } from '../api/field.ts'
import type { ApiSecret } from '../api/secret.ts'
import { asLabels, asList, asObject, asText, dropDuplicates } from './read-field.ts'

/** A secret or a config of the swarm, without its content. */
export type Secret = {
  readonly id: string
  readonly name: string
  /** The driver that stores the secret or fills in the template of the config. `''` for the swarm itself. */
  readonly driver: string
  readonly labels: Labels
  /** Milliseconds since 1970. */
  readonly createdAt: number
  readonly updatedAt: number
}

/** Reads the answer to `GET /secrets` or `GET /configs`. Never throws. */
export const readSecretList = (answer: unknown): readonly Secret[] =>
  dropDuplicates(asList(answer as readonly ApiSecret[]).map(readSecret), ({ id }) => id)

function readSecret(raw: ApiSecret): Secret {
  const secret = asObject(raw)
  const spec = asObject(secret.Spec)
  return {
    id: asText(secret.ID),
    name: asText(spec.Name),
    driver: asText(asObject(spec.Driver).Name) || asText(asObject(spec.Templating).Name),
    labels: asLabels(spec.Labels),
    createdAt: parseTime(asText(secret.CreatedAt)),
    updatedAt: parseTime(asText(secret.UpdatedAt)),
  }
}
