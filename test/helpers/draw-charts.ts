import type { Charts } from '../../source/dashboard/components/chart/load-charts.ts'

/** Draws each kind of chart once, in about this size. */
export function drawEveryChart(charts: Charts, width: number, height: number): void {
  const numbers = Array.from({ length: width - 8 }, (_, index) => index % 7)
  charts.drawLines({ area: { width, height }, series: [numbers, numbers.toReversed()], max: 9 })
  charts.drawSparkline(numbers)
  charts.drawGauges([0, 0.4, 1], width)
  const shares = [
    { label: 'CPU', share: 0.4 },
    { label: 'memory', share: 0.9 },
  ]
  charts.drawDonuts(shares, { width: charts.donutsWidth(2, height), height })
}
