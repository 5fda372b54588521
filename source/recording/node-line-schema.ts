import { z } from 'zod'
import type { RecordedLine } from './line.ts'
import { timeSchema } from './line-schema.ts'

const amount = z.number().min(0).max(Number.MAX_SAFE_INTEGER)

const resources = z.object({ nanoCpus: amount, memoryBytes: amount })

const usage = z.object({
  capacity: resources,
  machine: resources.exactOptional(),
  tasks: z.record(z.string(), z.object({ nanoCpus: amount.nullable(), memoryBytes: amount.nullable() })),
})

const health = z.object({
  disk: z.object({ freeBytes: amount, totalBytes: amount, isContainerd: z.literal(true).exactOptional() }).nullable(),
  images: z.object({ count: amount, bytes: amount, isUpperBound: z.boolean() }).nullable(),
  clock: z.object({ offsetMs: z.number(), errorMs: amount }).nullable(),
  lacksMemoryCgroup: z.literal(true).exactOptional(),
})

export const nodeLineSchema: z.ZodType<RecordedLine & { readonly kind: 'node' }> = z.object({
  kind: z.literal('node'),
  at: timeSchema,
  nodeId: z.string(),
  usage: z.exactOptional(usage),
  health: z.exactOptional(health),
})
