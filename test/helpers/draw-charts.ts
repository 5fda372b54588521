import type { Charts } from '../../source/dashboard/components/chart/load-charts.ts'

/** Draws each kind of chart once, in about this size. */
export function drawEveryChart(charts: Charts, width: number, height: number): void {
  const dots = Array.from({ length: 2 * width }, (_, index) => (index % 20 === 0 ? null : index % 7))
  charts.drawLines({ width, height }, [dots, dots.toReversed()])
  charts.drawGauges([0, 0.4, 1], width)
}
