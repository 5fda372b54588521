import { BlockList, isIP } from 'node:net'
import { getField } from '../../basics/objects.ts'
import type { Platform } from './platforms.ts'

/** A parsed placement constraint, such as `node.labels.zone == a`. */
export type Constraint = { readonly key: string; readonly operator: '==' | '!='; readonly value: string }

type ParsedConstraints =
  | { readonly ok: true; readonly constraints: readonly Constraint[] }
  /** `error`: the daemon's message. */
  | { readonly ok: false; readonly error: string }

/** The fields of a node that constraints can refer to. `role` is the observed role, not the one in the node's spec. */
export type PlacementNode = {
  readonly id: string
  readonly hostname: string
  /** `''` if it is unknown. */
  readonly ip: string
  readonly role: string
  readonly platform: Platform
  readonly labels: Readonly<Record<string, string>>
  readonly engineLabels: Readonly<Record<string, string>>
}

/**
 * Parses the constraints of a service's spec. Returns the error of the first malformed constraint.
 * Source: moby/swarmkit manager/constraint/constraint.go (Parse).
 */
export function parseConstraints(texts: readonly string[]): ParsedConstraints {
  const constraints: Constraint[] = []
  for (const text of texts) {
    const operator = text.includes('==') ? '==' : '!='
    const index = text.indexOf(operator)
    if (index < 0) return { ok: false, error: 'constraint expected one operator from ==, !=' }

    const key = text.slice(0, index).trim()
    if (!KEY.test(key)) return { ok: false, error: `key '${key}' is invalid` }
    const value = text.slice(index + operator.length).trim()
    if (!VALUE.test(value)) return { ok: false, error: `value '${value}' is invalid` }
    constraints.push({ key, operator, value })
  }
  return { ok: true, constraints }
}

const KEY = /^[a-z_][a-z0-9\-_.]+$/i
const VALUE = /^[a-z0-9:\-_ \t\n\f\r.*()?+[\]\\^$|/]+$/i

/**
 * Checks a node against all constraints. Values are compared as a whole and in any letter case, without patterns.
 * Source: moby/swarmkit manager/constraint/constraint.go (NodeMatches).
 */
export const meetsConstraints = (node: PlacementNode, constraints: readonly Constraint[]): boolean =>
  constraints.every(constraint => meetsConstraint(node, constraint))

/** Returns a function that finds the first constraint that a node does not meet. No node meets a malformed one. */
export function prepareConstraints(texts: readonly string[]): (node: PlacementNode) => string | null {
  const all = texts.map(text => ({ text, parsed: parseConstraints([text]) }))
  return node => {
    for (const { text, parsed } of all) if (!parsed.ok || !meetsConstraints(node, parsed.constraints)) return text
    return null
  }
}

function meetsConstraint(node: PlacementNode, constraint: Constraint): boolean {
  const key = constraint.key.toLowerCase()
  if (key === 'node.ip') return meetsIpConstraint(node.ip, constraint)
  const found = readNodeField(node, key, constraint.key)
  if (found === null) return false
  const isEqual = found.toLowerCase() === constraint.value.toLowerCase()
  return isEqual === (constraint.operator === '==')
}

/**
 * Returns `null` for an unknown key. Swarm accepts such a constraint, but no node ever meets it, not even with `!=`.
 */
function readNodeField(node: PlacementNode, key: string, originalKey: string): string | null {
  if (key.startsWith(NODE_LABELS)) return readLabel(node.labels, originalKey.slice(NODE_LABELS.length))
  if (key.startsWith(ENGINE_LABELS)) return readLabel(node.engineLabels, originalKey.slice(ENGINE_LABELS.length))
  switch (key) {
    case 'node.id':
      return node.id
    case 'node.hostname':
      return node.hostname
    case 'node.role':
      return node.role
    case 'node.platform.os':
      return node.platform.os
    case 'node.platform.arch':
      return node.platform.architecture
    default:
      return null
  }
}

const NODE_LABELS = 'node.labels.'
const ENGINE_LABELS = 'engine.labels.'

/** Label names are the only case-sensitive part of a constraint. */
function readLabel(labels: Readonly<Record<string, string>>, name: string): string | null {
  return name === '' ? null : (getField(labels, name) ?? '')
}

/** The constraint's value is an address or a subnet. No node meets any other value. */
function meetsIpConstraint(ip: string, { operator, value }: Constraint): boolean {
  const subnet = parseIpOrSubnet(value)
  if (subnet === null) return false
  const isInside = isIP(ip) !== 0 && subnet.check(ip, ipFamilyOf(ip))
  return isInside === (operator === '==')
}

function parseIpOrSubnet(value: string): BlockList | null {
  const [address = '', prefix, ...rest] = value.split('/')
  const maxPrefixLength = isIP(address) === 4 ? 32 : 128
  if (isIP(address) === 0 || rest.length > 0) return null

  const subnet = new BlockList()
  if (prefix === undefined) subnet.addAddress(address, ipFamilyOf(address))
  else if (/^\d{1,3}$/.test(prefix) && Number(prefix) <= maxPrefixLength) {
    subnet.addSubnet(address, Number(prefix), ipFamilyOf(address))
  } else return null
  return subnet
}

const ipFamilyOf = (address: string) => (isIP(address) === 4 ? 'ipv4' : 'ipv6')
