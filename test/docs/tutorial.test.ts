import { readText } from '../helpers/project-files.ts'
import { testSteps } from './follow-steps.ts'

testSteps('the tutorial', readText('media/docs/tutorial.md'))
