export const LAYOUT_NOTICE = 'Your keyboard layout is not Latin. Switch it, then press the key again.'

/** Whether a key comes from a layout or an input method that has no Latin letters: `ц`, `ㅈ`, `ctrl+ς`, but not `é`. */
export const isNonLatinKey = (key: string): boolean => OTHER_SCRIPT.test(key) || FULL_WIDTH.test(key)

/** Digits, signs and accents that all scripts share say nothing about the layout. */
const OTHER_SCRIPT = /[^\p{scx=Latin}\p{scx=Common}\p{scx=Inherited}\p{C}]/u

/** Chinese and Japanese input methods send spaces, signs, digits and Latin letters in these forms. */
const FULL_WIDTH = /[\u3000\uff01-\uff60]/
