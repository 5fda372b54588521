import type { TestContext } from 'node:test'

/**
 * Captures the text that the program prints until `end` returns it. The test runner writes its results to the same
 * stream as bytes. They are passed on, because a captured failure would never be reported.
 */
export function captureOutput(context: TestContext): { readonly end: () => string } {
  const said: string[] = []
  const mocks = [process.stdout, process.stderr].map(stream => {
    const write = stream.write.bind(stream)
    return context.mock.method(stream, 'write', (chunk: string | Uint8Array, ...rest: never[]) =>
      typeof chunk === 'string' ? said.push(chunk) > 0 : write(chunk, ...rest),
    )
  })
  return {
    end: () => {
      for (const { mock } of mocks) mock.restore()
      return said.join('')
    },
  }
}
