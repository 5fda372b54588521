import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { AnswerBuffer } from '../../../source/engine/http/answer-buffer.ts'
import { seeded } from '../../helpers/properties.ts'

test('the answer consists of its chunks, and is the last answer itself if both are equal', async () => {
  const chunks = fc.array(fc.constantFrom('a', 'aa', 'b', 'aaaaaaab'), { maxLength: 4 })
  await fc.assert(
    fc.property(chunks, chunks, (lastChunks, nextChunks) => {
      const [lastText, text] = [lastChunks.join(''), nextChunks.join('')]
      const last = Buffer.from(lastText)
      const buffer = new AnswerBuffer(last)
      for (const chunk of nextChunks) buffer.append(Buffer.from(chunk))
      assert.equal(buffer.finish().toString(), text)
      assert.equal(buffer.finish() === last, text === lastText)
      assert.equal(last.toString(), lastText)
    }),
    seeded(500),
  )
})
