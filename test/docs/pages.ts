import { findFiles } from '../helpers/project-files.ts'

export const MANUAL = findFiles('media/docs/*.md')
export const USER_PAGES = ['readme.md', ...MANUAL]
export const DEVELOPER_PAGES = [...findFiles('source/**/*.md'), ...findFiles('{test,test/*}/{readme,README}.md')]
