import { readText, requireSome } from '../helpers/project-files.ts'
import { testSteps } from './follow-steps.ts'

const [, ...LESSONS] = readText('media/docs/lessons.md').split(/^## /m)

for (const lesson of requireSome('lessons', LESSONS)) testSteps(`the lesson "${lesson.split('\n')[0]}"`, lesson)
