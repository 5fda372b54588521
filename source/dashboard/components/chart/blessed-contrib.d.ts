/**
 * Types for the files of blessed-contrib that are imported directly, because its index loads much more. They cover only
 * the used members. The types of the package itself do not match its code.
 */
declare module 'blessed-contrib/lib/widget/charts/line.js' {
  import type { Widgets } from 'blessed'

  type LineData = { x: readonly string[]; y: readonly number[]; style: { line: string } }

  class Line extends Widgets.BoxElement {
    constructor(options: { screen: Widgets.Screen; width: number; height: number; numYLabels: number; maxY: number })
    setData(data: readonly LineData[]): void
  }

  export = Line
}

declare module 'blessed-contrib/lib/widget/gauge.js' {
  import type { Widgets } from 'blessed'

  class Gauge extends Widgets.BoxElement {
    constructor(options: { screen: Widgets.Screen; width: number; height: number; stroke: string; showLabel: boolean })
    setData(percent: number): void
  }

  export = Gauge
}
