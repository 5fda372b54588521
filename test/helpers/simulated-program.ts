/** Only for `test/stored/`, whose files do not change. */
export { startDashboard as startSimulatedProgram } from './start-dashboard.ts'
