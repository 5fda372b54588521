/* For `node --import`, to run the source without a build. Node strips types itself, but can't read JSX. */
import { readFileSync } from 'node:fs'
import { enableCompileCache, registerHooks, setSourceMapsSupport } from 'node:module'
import { fileURLToPath } from 'node:url'
import { transformSync } from 'rolldown/utils'

// The cache also stores each file without its types, so that only the first start strips them.
enableCompileCache(fileURLToPath(new URL('../../node_modules/.cache/node', import.meta.url)))
setSourceMapsSupport(true)

registerHooks({
  load(url, context, loadOther) {
    if (!url.endsWith('.tsx')) return loadOther(url, context)
    const file = fileURLToPath(url)
    const { code, map, errors } = transformSync(file, readFileSync(file, 'utf8'), { sourcemap: true })
    if (errors[0] !== undefined) throw errors[0]
    const mapUrl = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`
    return { format: 'module', source: `${code}\n//# sourceMappingURL=${mapUrl}`, shortCircuit: true }
  },
})
