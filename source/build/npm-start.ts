/* `npm start`: runs the built program in this process. Node runs this file as it is, without a build. */
import { fileURLToPath } from 'node:url'
import { addDefaultSimulation } from './default-simulation.ts'

const program = new URL('../../dist/cli.js', import.meta.url)
process.argv = [process.execPath, fileURLToPath(program), ...addDefaultSimulation(process.argv.slice(2))]
await import(program.href)
