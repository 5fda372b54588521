/** Draws charts with blessed-contrib, which needs all of blessed. */
export type Charts = typeof import('./blessed-charts.ts')

export type LoadedCharts = { readonly charts: Charts } | { readonly problem: string }

let loaded: LoadedCharts | null = null

/** The charts, or why they cannot be loaded. `null` before `loadCharts` has finished. */
export const loadedCharts = (): LoadedCharts | null => loaded

/** Loading takes as long as the first frame, so it begins after the first frame that needs a chart. */
export async function loadCharts(): Promise<LoadedCharts> {
  loaded ??= await import('./blessed-charts.ts').then(
    charts => ({ charts }),
    (error: unknown) => ({ problem: error instanceof Error ? error.message : String(error) }),
  )
  return loaded
}
