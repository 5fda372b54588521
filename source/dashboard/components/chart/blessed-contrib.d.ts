/**
 * Types for the files of blessed-contrib that are imported directly, because its index loads much more. They cover only
 * the used members. The types of the package itself do not match its code.
 */
declare module 'blessed-contrib/lib/widget/charts/line.js' {
  import type { Widgets } from 'blessed'

  type LineData = { x: readonly string[]; y: readonly number[] }

  class Line extends Widgets.BoxElement {
    constructor(options: { screen: Widgets.Screen; width: number; height: number; numYLabels: number; maxY: number })
    setData(data: readonly LineData[]): void
  }

  export = Line
}

declare module 'blessed-contrib/lib/widget/sparkline.js' {
  import type { Widgets } from 'blessed'

  class Sparkline extends Widgets.BoxElement {
    constructor(options: { screen: Widgets.Screen; width: number; height: number; wrap: boolean })
    setData(titles: readonly string[], datasets: readonly (readonly number[])[]): void
  }

  export = Sparkline
}
