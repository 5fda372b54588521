import { BlockList, isIP } from 'node:net'
import { memoize } from '../../basics/memoize.ts'
import { getField } from '../../basics/objects.ts'
import type { Labels } from '../api/field.ts'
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
  readonly labels: Labels
  readonly engineLabels: Labels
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
  constraints.every(constraint => prepareConstraint(constraint)(node))

/** Returns a function that finds the first constraint that a node does not meet. No node meets a malformed one. */
export function prepareConstraints(texts: readonly string[]): (node: PlacementNode) => string | null {
  const all = texts.map(text => {
    const parsed = parseConstraints([text])
    const [constraint] = parsed.ok ? parsed.constraints : []
    return { text, isMet: constraint === undefined ? isNeverMet : prepareConstraint(constraint) }
  })
  return node => {
    for (const { text, isMet } of all) if (!isMet(node)) return text
    return null
  }
}

type NodeTest = (node: PlacementNode) => boolean

const isNeverMet: NodeTest = () => false

/** Examines the key and the value once, because the scheduler tests every node for every task. */
const prepareConstraint = memoize((constraint: Constraint): NodeTest => {
  const { key, operator, value } = constraint
  if (key.toLowerCase() === 'node.ip') return prepareIpConstraint(constraint)
  const readField = findFieldReader(key)
  if (readField === null) return isNeverMet
  const wanted = value.toLowerCase()
  return node => (readField(node).toLowerCase() === wanted) === (operator === '==')
})

/** Swarm accepts any key, but no node meets a constraint with an unknown one, not even with `!=`. */
export const hasKnownKey = ({ key }: Constraint): boolean =>
  key.toLowerCase() === 'node.ip' || findFieldReader(key) !== null

type FieldReader = (node: PlacementNode) => string

/** Returns `null` for an unknown key. Label names are the only case-sensitive part of a constraint. */
function findFieldReader(key: string): FieldReader | null {
  const [, owner, label] = /^(node|engine)\.labels\.(.+)$/i.exec(key) ?? []
  if (owner === undefined || label === undefined) return getField(FIELD_READERS, key.toLowerCase()) ?? null
  const field = owner.toLowerCase() === 'node' ? 'labels' : 'engineLabels'
  return node => getField(node[field], label) ?? ''
}

const FIELD_READERS: Readonly<Record<string, FieldReader>> = {
  'node.id': node => node.id,
  'node.hostname': node => node.hostname,
  'node.role': node => node.role,
  'node.platform.os': node => node.platform.os,
  'node.platform.arch': node => node.platform.architecture,
}

/** The constraint's value is an address or a subnet. No node meets any other value. */
function prepareIpConstraint({ operator, value }: Constraint): NodeTest {
  const subnet = parseIpOrSubnet(value)
  if (subnet === null) return isNeverMet
  return ({ ip }) => (isIP(ip) !== 0 && subnet.check(ip, ipFamilyOf(ip))) === (operator === '==')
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
