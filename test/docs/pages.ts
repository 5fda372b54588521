import { findFiles } from '../helpers/project-files.ts'

const INDEX = 'media/docs/readme.md'
export const MANUAL = findFiles('media/docs/*.md').filter(page => page !== INDEX)
export const USER_PAGES = ['readme.md', INDEX, ...MANUAL]
export const DEVELOPER_PAGES = ['source/**/*.md', '{test,test/*}/{readme,README}.md', '.github/**/*.md'].flatMap(
  pattern => findFiles(pattern),
)
