/** `file`: the name after the language, as in "```yaml my-shop.yaml". */
export type Block = { readonly language: string; readonly file: string; readonly text: string }

const BLOCK = /^ *```(\S*) ?(.*)\n([\s\S]*?)^ *```$/gm

/** The first group of each match. */
export const findAll = (text: string, pattern: RegExp) => Array.from(text.matchAll(pattern), ([, group = '']) => group)

export const readBlocks = (page: string): readonly Block[] =>
  Array.from(page.matchAll(BLOCK), ([, language = '', file = '', text = '']) => ({ language, file, text }))

const withoutBlocks = (page: string) => page.replace(BLOCK, '')

export const readInlineCode = (page: string) =>
  findAll(withoutBlocks(page), /`([^`]+)`/g).map(code => code.replace(/\n */g, ' '))

/** The targets of links and pictures, without those on the web. */
export const readLinks = (page: string) => findAll(withoutBlocks(page), /\]\((?!https?:)([^)\s]+)\)/g)

/** The anchors that GitHub gives to the headings. */
export const readAnchors = (page: string) =>
  findAll(withoutBlocks(page), /^#+ (.+)$/gm).map(title =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  )
