import { parseArgs } from 'node:util'
import { benchCommands } from './bench-commands.ts'
import { benchDashboard } from './bench-dashboard.ts'
import { benchDay } from './bench-day.ts'
import { benchFaults } from './bench-faults.ts'
import { benchLogs } from './bench-logs.ts'
import { benchLongWatch } from './bench-long-watch.ts'
import { benchNight } from './bench-night.ts'
import { benchNodes } from './bench-nodes.ts'
import { benchOthers } from './bench-others.ts'
import { benchPlan } from './bench-plan.ts'
import { benchRecording } from './bench-recording.ts'
import { benchRehearsal } from './bench-rehearsal.ts'
import { benchRender } from './bench-render.ts'
import { benchReplay } from './bench-replay.ts'
import { benchScreens } from './bench-screens.ts'
import { benchSimulator } from './bench-simulator.ts'
import { benchSsh } from './bench-ssh.ts'
import { benchWhatIf } from './bench-what-if.ts'
import { benchWorlds } from './bench-worlds.ts'
import type { Bench, Figure } from './figures.ts'
import { printCurves, printFigure } from './print.ts'
import { writeRun } from './run.ts'

/** What is measured unless parts are named: all that the dashboard and the simulator promise. */
const USUAL: Readonly<Record<string, Bench>> = {
  commands: benchCommands,
  simulator: benchSimulator,
  rehearsal: benchRehearsal,
  worlds: benchWorlds,
  dashboard: benchDashboard,
}

const WHEN_NAMED: Readonly<Record<string, Bench>> = {
  recording: async report => {
    await benchRecording(report)
    await benchReplay(report)
  },
  night: benchNight,
  plan: benchPlan,
  'what-if': benchWhatIf,
  render: benchRender,
  screens: benchScreens,
  logs: benchLogs,
  nodes: benchNodes,
  ssh: benchSsh,
  faults: benchFaults,
  others: benchOthers,
  'long-watch': benchLongWatch,
  day: benchDay,
}

const PARTS = { ...USUAL, ...WHEN_NAMED }

const { positionals, values } = parseArgs({ allowPositionals: true, options: { json: { type: 'string' } } })
const named = positionals.length === 0 ? Object.keys(USUAL) : positionals
const unknown = named.find(name => !Object.hasOwn(PARTS, name))
if (unknown === undefined) await bench()
else {
  console.error(`There is no part "${unknown}"; there are: ${Object.keys(PARTS).join(', ')}`)
  process.exitCode = 64
}

/** A part that fails, or is ended, takes none of the others with it. */
async function bench(): Promise<void> {
  const figures: Figure[] = []
  const startedAt = new Date()
  for (const part of named) {
    const report = (measured: Omit<Figure, 'part'>) => {
      const figure = { part, ...measured, value: Number.isFinite(measured.value) ? measured.value : null }
      printFigure(figure, figures.at(-1))
      figures.push(figure)
    }
    try {
      await PARTS[part]?.(report)
    } catch (error) {
      report({ what: 'the rest', value: null, unit: '', remark: error instanceof Error ? error.message : `${error}` })
      process.exitCode = 1
    }
    if (values.json !== undefined) writeRun(values.json, { startedAt, parts: named, figures })
  }
  printCurves(figures)
}
