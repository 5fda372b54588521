/* `npm run dev`: runs the source without the bundle and its loader. Stack traces name the lines of the source. */
import { main } from '../cli/main.ts'

await main(process.argv.slice(2), { bundle: null, saveCompileCache: () => {} })
