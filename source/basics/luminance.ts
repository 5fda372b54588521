/** Whether black text has more contrast on this colour than white text. */
export const isLightColour = (hex: string): boolean => measureLuminance(hex) >= 0.18

export function measureContrast(one: string, other: string): number {
  const [dark = 0, light = 0] = [measureLuminance(one), measureLuminance(other)].toSorted((a, b) => a - b)
  return (light + 0.05) / (dark + 0.05)
}

/** Source: https://www.w3.org/TR/WCAG21/#dfn-relative-luminance */
function measureLuminance(hex: string): number {
  const [red = 0, green = 0, blue = 0] = parseHex(hex).map(part => {
    const share = part / 255
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4
  })
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

export const parseHex = (hex: string): readonly number[] =>
  [1, 3, 5].map(at => Number.parseInt(hex.slice(at, at + 2), 16))
