import {
  base64,
  labels,
  META_FIELDS,
  nullable,
  object,
  options,
  struct,
  textAbout,
  unrecorded,
  type ValueOf,
} from './field.ts'

/**
 * A secret or config in the answer to `GET /secrets` or `GET /configs`. `Data` is base64. Only configs have it.
 * Source: moby/moby api/types/swarm/{secret,config}.go
 */
export interface ApiSecret extends ValueOf<typeof SECRET_FIELDS> {}

/** The options can contain the address and the password of a server. */
const driver = nullable(struct('swarm.Driver', { Name: textAbout('driver'), Options: unrecorded(options) }))

const fieldsOf = (kind: 'secret' | 'config') =>
  object({
    ID: textAbout(`${kind} ID`),
    ...META_FIELDS,
    Spec: struct('swarm.SecretSpec', {
      Name: textAbout(kind),
      Labels: labels,
      Data: base64,
      Driver: driver,
      Templating: driver,
    }),
  })

export const SECRET_FIELDS = fieldsOf('secret')
export const CONFIG_FIELDS = fieldsOf('config')
