/*
 * Adds the functions that the source uses and Node 20 lacks. Each thread imports this file first. `tsconfig.json` has
 * the types of Node 20 and of these functions, so any other newer function is a type error.
 */

Map.groupBy ??= groupBy
Object.groupBy ??= (items, keyOf) => Object.setPrototypeOf(Object.fromEntries(groupBy(items, keyOf)), null)
Promise.withResolvers ??= withResolvers
if (!('rawJSON' in JSON)) addExactIntegers()

function groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item, index: number) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>()
  let index = 0
  for (const item of items) {
    const key = keyOf(item, index++)
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [item])
    else group.push(item)
  }
  return groups
}

function withResolvers<T>(): PromiseWithResolvers<T> {
  const result = {} as PromiseWithResolvers<T>
  result.promise = new Promise((resolve, reject) => Object.assign(result, { resolve, reject }))
  return result
}

type Reviver = (key: string, value: unknown, context: { readonly source?: string }) => unknown

/**
 * Adds `JSON.rawJSON` and the `source` argument of a reviver, for the long integers of `exact-json.ts` only.
 * They pass through the built-in functions as strings with a random prefix, which a swarm's data can't imitate.
 */
function addExactIntegers(): void {
  const { parse, stringify } = JSON
  const prefix = `integer-${Math.random().toString(36).slice(2)}:`
  const prefixedInteger = new RegExp(`"${prefix}(-?\\d+)"`, 'g')
  const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi
  const quoteLongInteger = (token: string): string => (/^-?[1-9]\d{15,}$/.test(token) ? `"${prefix}${token}"` : token)

  const parseWithSource = (text: string, revive: Reviver): unknown =>
    parse(text.replace(stringOrNumber, quoteLongInteger), function (key, value: unknown) {
      if (typeof value !== 'string' || !value.startsWith(prefix)) return revive.call(this, key, value, {})
      const source = value.slice(prefix.length)
      return revive.call(this, key, Number(source), { source })
    })

  Object.assign(JSON, {
    rawJSON: (digits: string) => prefix + digits,
    parse: (text: string, revive?: Reviver) =>
      typeof revive === 'function' ? parseWithSource(text, revive) : parse(text),
    stringify: (...parameters: Parameters<typeof stringify>) =>
      stringify(...parameters)?.replace(prefixedInteger, '$1'),
  })
}
