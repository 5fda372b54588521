import type { Charts } from '../../../source/dashboard/components/chart/load-charts.ts'

/** Draws each kind of chart once, in about this size. */
export function drawEveryChart(charts: Charts, width: number, height: number): void {
  const dots = Array.from({ length: width }, (_, index) => (index % 20 === 0 ? null : index % 7))
  charts.drawCurve(dots, 'area', height)
  charts.drawSparkline(dots.map(dot => dot && dot / 7))
}
