import { dirname } from 'node:path'
import type { GivenOptions, Options } from '../../dashboard/options.ts'
import type { Preferences } from '../../dashboard/state/state.ts'
import { isInGnuScreen, isOverSsh, isUtf8Locale } from '../../process/capabilities.ts'
import type { LoadedConfiguration } from './load-configuration.ts'

const DEFAULT_INTERVAL_MS = 1000

/** Users can't follow more than ten frames a second, and on a slow connection more frames would delay the keys. */
const MIN_SSH_FRAME_GAP_MS = 100

/** Precedence: command line, configuration file, environment, defaults. */
export function resolveOptions(
  given: GivenOptions,
  { file, configuration, warnings: [warning] = [] }: LoadedConfiguration & { readonly ok: true },
  defaults: Preferences,
  environment: NodeJS.ProcessEnv,
): Options {
  const { theme, timeZone, zoneLabel, sharedPaths, hasBell, hasMouse, isMeasuring, columns } = configuration
  const isLight = hasLightBackground(environment)
  return {
    source: given.source,
    intervalMs: given.intervalMs ?? configuration.intervalMs ?? given.defaultIntervalMs ?? DEFAULT_INTERVAL_MS,
    isReadOnly: given.isReadOnly || (configuration.isReadOnly ?? false),
    isAscii: given.isAscii || (configuration.isAscii ?? !isUtf8Locale(environment)),
    ...(configuration.isAscii === false && { isUnicodeChosen: true }),
    hasColour: given.hasColour && (configuration.hasColour ?? true),
    record: given.record,
    castFile: given.castFile,
    frameLimits: {
      minGapMs: isOverSsh(environment) ? MIN_SSH_FRAME_GAP_MS : 0,
      bytesPerSecond: given.bytesPerSecond,
    },
    configurationFile: file,
    ...(file && warning && { configurationWarning: warning.replaceAll(`${dirname(file)}/`, '') }),
    screen: configuration.screen ?? 'overview',
    preferences: {
      ...defaults,
      theme: theme ?? (isLight ? 'light' : defaults.theme),
      ...(theme !== undefined && { isThemeChosen: true }),
      ...(isLight !== null && { isBackgroundInEnvironment: true }),
      timeZone: timeZone ?? defaults.timeZone,
      zoneLabel: zoneLabel ?? defaults.zoneLabel,
      ...(sharedPaths && { sharedPaths }),
      hasBell: hasBell ?? defaults.hasBell,
      // Mouse reports load a slow connection, and prevent selecting text in the terminal. While they are on,
      // GNU screen holds back Esc until the next key.
      hasMouse: hasMouse ?? !(isOverSsh(environment) || isInGnuScreen(environment)),
      isMeasuring: isMeasuring ?? defaults.isMeasuring,
      columns: columns ?? defaults.columns,
    },
    bindings: configuration.bindings ?? null,
    nodeRules: configuration.nodeRules ?? [],
    ...(configuration.work && { work: configuration.work }),
  }
}

/**
 * Some terminals set COLORFGBG to the colours of their text and background, as in `0;15`. 0 to 6 and 8 are dark.
 * The Linux console is black. Null if the environment does not show the background.
 * Source: vim's src/term.c (term_bg_default)
 */
function hasLightBackground({ COLORFGBG = '', TERM }: NodeJS.ProcessEnv): boolean | null {
  const background = /;(\d{1,2})$/.exec(COLORFGBG)?.[1]
  if (background === undefined) return TERM === 'linux' ? false : null
  return background === '7' || Number(background) > 8
}
