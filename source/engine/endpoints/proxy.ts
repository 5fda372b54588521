import { BlockList, isIP } from 'node:net'
import { decodeUrlPart } from '../../basics/text.ts'
import type { Endpoint, ProxySettings } from './endpoint.ts'

export type ProxyServer = {
  readonly kind: 'http' | 'socks'
  /** True if the connection to the proxy uses TLS. */
  readonly isTls: boolean
  readonly host: string
  readonly port: number
  readonly login: { readonly user: string; readonly password: string } | null
}

type TcpEndpoint = Extract<Endpoint, { readonly kind: 'tcp' }>

type Environment = Readonly<Record<string, string | undefined>>

export function readProxySettings(env: Environment): ProxySettings {
  return {
    http: env.HTTP_PROXY || env.http_proxy || '',
    https: env.HTTPS_PROXY || env.https_proxy || '',
    noProxy: env.NO_PROXY || env.no_proxy || '',
  }
}

/**
 * Explains a proxy setting that is not valid, or returns `null`. The sentence leaves out the setting, which may contain
 * a password.
 */
export function explainInvalidProxy(endpoint: TcpEndpoint): string | null {
  const setting = findProxySetting(endpoint)
  if (setting === '' || parseProxy(setting) !== null) return null
  return `${endpoint.tls === null ? 'HTTP_PROXY' : 'HTTPS_PROXY'} is not a valid URL; write it as http://HOST:PORT`
}

/** Returns the proxy for an engine, or `null` for a direct connection. Source: golang/net http/httpproxy/proxy.go */
export function findProxy(endpoint: TcpEndpoint): ProxyServer | null {
  const setting = findProxySetting(endpoint)
  const url = setting === '' ? null : parseProxy(setting)
  if (url === null) return null
  const kind = /^socks5h?:$/.test(url.protocol) ? 'socks' : 'http'
  const isTls = url.protocol === 'https:'
  const login =
    url.username === '' ? null : { user: decodeUrlPart(url.username), password: decodeUrlPart(url.password) }
  const defaultPort = kind === 'socks' ? 1080 : isTls ? 443 : 80
  return { kind, isTls, host: removeBrackets(url.hostname), port: Number(url.port) || defaultPort, login }
}

/** Returns `HTTP_PROXY` or `HTTPS_PROXY`, or `''` for a direct connection. */
function findProxySetting({ host, port, tls, proxies }: TcpEndpoint): string {
  const setting = (tls === null ? proxies?.http : proxies?.https) ?? ''
  return isDirectConnection(host.toLowerCase(), port, proxies?.noProxy ?? '') ? '' : setting
}

/** `http://` may be left out. */
function parseProxy(text: string): URL | null {
  return URL.parse(text.includes('://') ? text : `http://${text}`)
}

/** Loopback addresses never use a proxy. */
function isDirectConnection(host: string, port: number, noProxy: string): boolean {
  return (
    host === 'localhost' ||
    matchesEntry('127.0.0.0/8', host, port) ||
    host === '::1' ||
    noProxy.split(',').some(entry => matchesEntry(entry.trim().toLowerCase(), host, port))
  )
}

/**
 * Matches a host with an entry of `NO_PROXY`: `*`, an address, a subnet, or a domain, which includes its subdomains.
 * `.x.org` and `*.x.org` match only subdomains. An address or a domain may have a port.
 */
function matchesEntry(entry: string, host: string, port: number): boolean {
  if (entry === '*') return true
  const [, subnet = '', bits] = /^([\d.]+|[\da-f:.]+)\/(\d+)$/.exec(entry) ?? []
  if (isIP(subnet) !== 0) return isInSubnet(host, subnet, Number(bits))
  const [, name = '', entryPort = ''] = isIP(entry) === 6 ? [entry, entry] : (/^(.*?)(?::(\d+))?$/.exec(entry) ?? [])
  if (entryPort !== '' && Number(entryPort) !== port) return false
  const pattern = removeBrackets(name).replace(/^\*\./, '.')
  if (pattern === '') return false
  if (isIP(pattern) !== 0) return isInSubnet(host, pattern, isIP(pattern) === 6 ? 128 : 32)
  return pattern.startsWith('.') ? host.endsWith(pattern) : host === pattern || host.endsWith(`.${pattern}`)
}

function isInSubnet(host: string, subnet: string, bits: number): boolean {
  const family = isIP(subnet) === 6 ? 'ipv6' : 'ipv4'
  if (isIP(host) === 0 || bits > (family === 'ipv6' ? 128 : 32)) return false
  const list = new BlockList()
  list.addSubnet(subnet, bits, family)
  return list.check(host, isIP(host) === 6 ? 'ipv6' : 'ipv4')
}

const removeBrackets = (host: string): string => host.replace(/^\[(.*)\]$/, '$1')
