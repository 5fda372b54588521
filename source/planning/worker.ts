import { parentPort } from 'node:worker_threads'
import { createPlanMessageHandler } from './worker-messages.ts'

/* The thread that makes plans, so that no frame waits for it. An error ends the thread, and the pool starts a new one. */

parentPort?.on(
  'message',
  createPlanMessageHandler(answer => parentPort?.postMessage(answer)),
)
