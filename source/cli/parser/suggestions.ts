/** Suggestions of the shell for a value. The completion scripts have a function for each kind of name. */
export type Suggestions =
  'action' | 'context' | 'engine' | 'machine' | 'scenario' | 'topic' | { readonly words: readonly string[] } | Files

/** `endings`: of files, `''` for any file. Folders are suggested with them. */
export type Files = { readonly endings: readonly string[] }

export const ENGINE_SCHEMES = ['unix://', 'tcp://', 'ssh://']
export const RECORDING_ENDINGS = ['.jsonl', '.gz']

export const FOLDER: Suggestions = { endings: [] }
export const RECORDING: Suggestions = { endings: RECORDING_ENDINGS }
export const SCENARIO_FILES: Files = { endings: ['.yaml', '.yml', ...RECORDING_ENDINGS] }
