import type { CustomHeaders } from './custom-headers.ts'

/** The address of an engine. `name` is the URL that the user wrote, or the one that the docker CLI would use. */
export type Endpoint = {
  readonly name: string
  /** The docker context of the endpoint, or `''` if it does not come from a context. */
  readonly context: string
  /** Headers of the user for every call. */
  readonly headers?: CustomHeaders
} & EndpointAddress

export type EndpointAddress =
  | { readonly kind: 'unix'; readonly path: string }
  /** `basePath` is put before the path of every call: `''`, or `/docker` for `tcp://proxy:80/docker`. */
  | {
      readonly kind: 'tcp'
      readonly host: string
      readonly port: number
      readonly basePath: string
      readonly tls: TlsMaterial | null
      readonly proxies?: ProxySettings
    }
  /** `socketPath`: the path of the URL, or `''`. */
  | {
      readonly kind: 'ssh'
      readonly user: string
      readonly host: string
      readonly port: number | null
      readonly socketPath: string
      /** The user did not name this host, so ssh must not accept a new host key, whatever its configuration. */
      readonly requiresKnownHostKey?: true
      /** The manager through which ssh connects. */
      readonly jump?: SshEndpoint
      /** The host that the user named, if this one is an address in its swarm. */
      readonly foundThrough?: SshEndpoint
      /** The hostname of the node at this address, unless another node has it too. Untrusted. */
      readonly nodeHostname?: string
      /** Values of `ssh -o`, such as `IdentitiesOnly=yes`. */
      readonly settings?: readonly string[]
    }

export type SshEndpoint = Extract<Endpoint, { readonly kind: 'ssh' }>

/** PEM texts. If `ca` is `null`, the certificates that this machine trusts are used. */
export type TlsMaterial = {
  readonly ca: string | null
  readonly cert: string | null
  readonly key: string | null
  readonly verify: boolean
}

/** `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY` as the user set them, passwords included. */
export type ProxySettings = { readonly http: string; readonly https: string; readonly noProxy: string }

/** Returns for example `10.0.0.1:2376`, `/var/run/docker.sock` or `ops@m1`. */
export function formatEndpointAddress(endpoint: Endpoint): string {
  if (endpoint.kind === 'unix') return endpoint.path
  if (endpoint.kind === 'ssh') return `${endpoint.user}${endpoint.user === '' ? '' : '@'}${endpoint.host}`
  return formatHostAndPort(endpoint.host, endpoint.port)
}

export const formatHostAndPort = (host: string, port: number): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`
