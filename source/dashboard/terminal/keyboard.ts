import type { EventEmitter } from 'node:events'
import { type Key, useInput, usePaste, useStdin } from 'ink'
import { useEffect, useEffectEvent } from 'react'

/**
 * Calls `onKey` with the name of each key in the key table (`d`, `D`, `ctrl+c`, `enter`, `alt+b`, `f5`), and
 * `onPaste` with pasted text. Ink must run with `exitOnCtrlC: false`. `isBatched`: several characters arrived at once,
 * because the connection is slow or the terminal does not mark pasted text.
 */
export function useKeys(onKey: (key: string, isBatched: boolean) => void, onPaste: (text: string) => void): void {
  useInput((input, key) => {
    const names = nameKeys(input, key)
    for (const name of names) onKey(name, names.length > 1)
  })
  useFunctionKeys(onKey)
  usePaste(onPaste)
}

/** `useInput` reports all function keys as the same empty input. Ink's input events still have their sequences. */
function useFunctionKeys(onKey: (key: string, isBatched: boolean) => void): void {
  const { internal_eventEmitter: events } = useStdin() as unknown as { readonly internal_eventEmitter: EventEmitter }
  const onInput = useEffectEvent((sequence: string) => {
    const index = FUNCTION_KEYS.findIndex(endings => endings.some(ending => sequence === `\u001b${ending}`))
    if (index >= 0) onKey(`f${index + 1}`, false)
  })
  useEffect(() => {
    events.on('input', onInput)
    return () => void events.off('input', onInput)
  }, [events])
}

/** F1 to F12 after the escape character, as xterm, rxvt and the Linux console send them. */
const FUNCTION_KEYS: readonly (readonly string[])[] = [
  ['OP', '[11~', '[[A'],
  ['OQ', '[12~', '[[B'],
  ['OR', '[13~', '[[C'],
  ['OS', '[14~', '[[D'],
  ['[15~', '[[E'],
  ...[17, 18, 19, 20, 21, 23, 24].map(code => [`[${code}~`]),
]

/** The keys of one input event of Ink: several if they were typed faster than they were read. */
function nameKeys(input: string, key: Key): readonly string[] {
  if (key.eventType === 'release') return []
  const special = nameSpecialKey(key)
  if (special !== null) return [special]
  if (input === '') return []
  if (key.ctrl) return [`ctrl+${input === ' ' ? 'space' : input.toLowerCase()}`]
  const [first = '', ...rest] = Array.from(input.replaceAll('\r\n', '\r'), nameCharacter)
  return [key.meta ? `alt+${first}` : first, ...rest]
}

function nameSpecialKey(key: Key): string | null {
  if (key.upArrow) return 'up'
  if (key.downArrow) return 'down'
  // Shells move by words with Ctrl and an arrow too.
  const byWord = key.meta || key.ctrl ? 'alt+' : ''
  if (key.leftArrow) return `${key.shift ? 'shift+' : byWord}left`
  if (key.rightArrow) return `${key.shift ? 'shift+' : byWord}right`
  if (key.pageUp) return 'pageup'
  if (key.pageDown) return 'pagedown'
  if (key.home) return 'home'
  if (key.end) return 'end'
  if (key.return) return 'enter'
  if (key.escape) return 'esc'
  if (key.tab) return key.shift ? 'shift+tab' : 'tab'
  if (key.backspace) return key.meta ? 'alt+backspace' : 'backspace'
  return key.delete ? `${byWord}delete` : null
}

/** Also names control characters, because a slow connection delivers several keys as one text. */
function nameCharacter(character: string): string {
  const code = character.codePointAt(0) ?? 0
  return CONTROL_NAMES[character] ?? (code < 0x20 ? `ctrl+${String.fromCharCode(code + 0x60)}` : character)
}

const CONTROL_NAMES: Readonly<Record<string, string>> = {
  '\r': 'enter',
  '\n': 'enter',
  '\t': 'tab',
  ' ': 'space',
  '\u001b': 'esc',
  '\b': 'backspace',
  '\u007f': 'backspace',
}
