import * as fc from 'fast-check'

/** Escape sequences, and characters to which terminals give different widths. */
const PARTS: readonly string[] = [
  ...Array.from({ length: 0x20 }, (_, code) => String.fromCharCode(code)),
  ...Array.from({ length: 0x21 }, (_, code) => String.fromCharCode(0x7f + code)),
  '\u001b]0;owned\u0007',
  '\u001b]52;c;b3duZWQ=\u001b\\',
  '\u001bP+q544e\u001b\\',
  '\u001b_Gi=1;AAAA\u001b\\',
  '\u001b[2J\u001b[H',
  '\u001b[?1049l',
  '\u001b[?1003h',
  '\u009b6n',
  '\u009d0;owned\u009c',
  '\u001bc',
  // Bidi controls, joiners, separators, fillers, tags, halves of surrogate pairs.
  ...'\u202e\u2066\u2069\u200e\u200b\u200c\u200d\u2028\u2029\u00ad\u115f\u1160\u3164\uffa0\ufeff\ufe0e\ufe0f',
  '\u{e0041}',
  '\u{e0100}',
  '\ud83d',
  '\udc00',
  'x'.repeat(300),
  '節'.repeat(150),
  `e${'\u0301'.repeat(200)}`,
  '\u0301',
  '👩‍👩‍👧',
  '👍🏽',
  '\u{1f3fd}',
  '❤️',
  '🇩🇪',
  '🇩',
  '1️⃣',
  'क्षत्रिय',
  'น้ำ',
  '한국',
  '\u1161',
  'שלום',
  '\u0d4e',
  '﷽',
  ' ',
  'name',
]

const SURROGATES = { first: 0xd800, count: 0x800 }

/** Any code point except surrogates. fast-check's unit `binary` would enumerate them all, which takes seconds. */
export const anyCharacter: fc.Arbitrary<string> = fc
  .nat(0x10ffff - SURROGATES.count)
  .map(code => String.fromCodePoint(code < SURROGATES.first ? code : code + SURROGATES.count))

/** Begins and ends with `x`, so that sorting and trimming do not change the text. */
export const hostileText: fc.Arbitrary<string> = fc
  .array(
    fc.oneof({ weight: 4, arbitrary: fc.constantFrom(...PARTS) }, fc.string({ unit: anyCharacter, maxLength: 4 })),
    {
      minLength: 1,
      maxLength: 12,
    },
  )
  .map(parts => `x${parts.join('')}x`)
