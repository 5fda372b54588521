import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { type SimulatedSwarm, serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { ENDING_SERVICES, setImageBehaviour, swarmAfterRuns } from '../../../helpers/simulator/ending-services.ts'

const ask = (on: AppOnSwarm, line: string): AppOnSwarm => on.press(':').type(line).press('enter')
const readQuestion = ({ app }: AppOnSwarm): string =>
  app.state.swarm.operations.question?.question.consequences.map(({ text }) => text).join('\n') ?? app.notice

/** Confirms a command, and returns its result. */
function run(on: AppOnSwarm, line: string): string {
  ask(on, line).press('y')
  on.passUntil('the operation ends', () => on.app.state.swarm.operations.running.length === 0)
  return on.app.journal().at(-1) ?? ''
}

const countCompleted = (swarm: SimulatedSwarm, name: string): number =>
  swarm.tasks(name).filter(({ Status }) => Status?.State === 'complete').length

for (const name of Object.keys(ENDING_SERVICES)) {
  describe(`${name}, which is not meant to keep running`, () => {
    for (const line of [`force ${name}`, `image ${name} work:2`, `image ${name} work:slow`]) {
      test(`:${line} ends when the new task has completed`, () => {
        const on = new AppOnSwarm(swarmAfterRuns())
        assert.match(run(on, line), /: 1 task completed$/)
        assert.equal(countCompleted(on.swarm, name), 2)
      })
    }

    test('a rollback does not take the first run for its own', () => {
      const on = new AppOnSwarm(
        swarmAfterRuns([withContainer({ Image: 'work:slow' })(ENDING_SERVICES[name as 'migrate'])]),
      )
      run(on, `image ${name} work:2`)
      assert.match(run(on, `rollback ${name}`), /: 1 task completed$/)
      assert.ok(on.swarm.tasks(name).every(({ Status }) => Status?.State !== 'running'))
      assert.ok(Date.parse(on.swarm.services()[0]?.UpdateStatus?.StartedAt ?? '') + 40_000 < on.app.now)
    })

    test('a scale from 0 ends when the task has completed', () => {
      const on = new AppOnSwarm(swarmAfterRuns())
      assert.match(run(on, `scale ${name} 0`), /no tasks left$/)
      assert.match(run(on.pass(1), `scale ${name} 1`), /: 1 task completed$/)
    })

    test('a task that fails after the monitor time fails the update', () => {
      assert.match(run(new AppOnSwarm(swarmAfterRuns()), `image ${name} work:bad`), /failed: .*non-zero exit \(1\)/)
    })

    test('the question says that it runs again, and not that it is down', () => {
      const question = readQuestion(ask(new AppOnSwarm(swarmAfterRuns()), `force ${name}`))
      assert.match(question, new RegExp(`^Runs ${name} again now$`, 'm'))
      assert.doesNotMatch(question, /below target|down/i)
    })
  })
}

test('a new service that runs once has completed', () => {
  const on = new AppOnSwarm(swarmAfterRuns([]))
  assert.match(run(on, 'create --name once --restart-condition none work:1'), /: 1 task completed$/)
})

test('a pause is no verdict while the list of tasks is older than the list of services', () => {
  const on = new AppOnSwarm(swarmAfterRuns())
  const earlier = [on.swarm.tasks(), on.swarm.tasks()]
  on.adapt = reading => ({ ...reading, tasks: earlier.splice(0, 2, earlier[1] ?? [], reading.tasks)[0] ?? [] })
  assert.match(run(on, 'force migrate'), /: 1 task completed$/)
})

describe('a global service that runs once', () => {
  const forceWith = (Parallelism: number): string => {
    const options = {
      image: 'work:1',
      replicas: 'global',
      restart: { Condition: 'none' },
      update: { Parallelism },
    } as const
    const on = new AppOnSwarm(swarmAfterRuns([serviceSpec('prune', options)])).pass(20)
    setImageBehaviour(on.swarm, 'work', { exit: { chance: 1, afterMs: [1_000, 20_000], code: 0 } })
    if (Parallelism === 1) setImageBehaviour(on.swarm, 'work', { exit: { chance: 1, afterMs: [100, 100], code: 0 } })
    return run(on, 'force prune')
  }
  test('completes if Swarm has started all tasks before its pause', () =>
    assert.match(forceWith(0), /5 tasks completed/))
  test('fails if the pause keeps nodes from running it', () => assert.match(forceWith(1), /failed: paused/))
})

describe('a server that exits with 0', () => {
  const web = (replicas: number) =>
    serviceSpec('web', {
      replicas,
      ports: [8080],
      restart: { Condition: 'on-failure' },
      update: { FailureAction: 'continue' },
    })

  test('fails an update', () => {
    assert.match(run(new AppOnSwarm(swarmAfterRuns([web(1)])), 'image web work:1'), /failed: .*exit code 0/)
  })

  test('fails a scale', () => {
    const on = new AppOnSwarm(swarmAfterRuns([withContainer({ Image: 'work:1' })(web(0))]))
    assert.match(run(on, 'scale web 1'), /failed: web\.1 .*exit code 0/)
  })

  test('fails its creation', () => {
    const on = new AppOnSwarm(swarmAfterRuns([]))
    assert.match(
      run(on, 'create --name web -p 8080:80 --restart-condition none work:1'),
      /failed: web\.1 .*exit code 0/,
    )
  })
})

describe('a node with a finished migration and a timer', () => {
  test('is drained at once, and the question names the next run', () => {
    const on = ask(new AppOnSwarm(swarmAfterRuns()), 'drain node4')
    assert.match(readQuestion(on), /^The next run of backup starts on another node if node4 is still drained$/m)
    assert.doesNotMatch(readQuestion(on), /Moves|migrate|report/)
    on.press('y').pass(3)
    assert.equal(on.app.journal().at(-1), 'drain node4: no tasks to move')
  })

  test('is a warning for a timer that no other node can run', () => {
    const { backup } = ENDING_SERVICES
    const tied = {
      ...backup,
      TaskTemplate: { ...backup.TaskTemplate, Placement: { Constraints: ['node.hostname==node4'] } },
    }
    assert.match(
      readQuestion(ask(new AppOnSwarm(swarmAfterRuns([tied])), 'drain node4')),
      /backup can't start until node4 is active/,
    )
  })

  for (const keys of [['enter'], ['g', 'enter']]) {
    test(`is handed over by a ${keys.length === 1 ? 'plain' : 'graceful'} maintenance`, () => {
      const on = ask(new AppOnSwarm(swarmAfterRuns()), 'maintenance node4')
        .press(...keys)
        .pass(10)
      assert.deepEqual([on.steps(), on.held, on.sent], [['node4 in-hand'], '', ['drain node4']])
    })
  }
})

describe('a failure that does not last', () => {
  /** The first task of `api:2` is rejected. */
  function failOnce(line: string, FailureAction: 'pause' | 'continue' = 'pause'): AppOnSwarm {
    const on = new AppOnSwarm(swarmAfterRuns([serviceSpec('api', { image: 'api:1', update: { FailureAction } })]))
    setImageBehaviour(on.swarm, 'api:2', { isMissing: true })
    assert.match(run(on, line), /failed: .*No such image/)
    setImageBehaviour(on.swarm, 'api:2', {})
    return on
  }
  const readJournal = (on: AppOnSwarm): string => on.app.journal().join('\n')

  for (const [line, result] of [
    ['create --name new api:2', /^create new succeeded after all: 1 of 1 running$/m],
    ['image api api:2', /succeeded after all: 1 task replaced$/m],
  ] as const) {
    test(`is withdrawn for :${line}`, () => {
      const on = failOnce(line, 'continue').pass(30)
      assert.match(readJournal(on), result)
      assert.doesNotMatch(readJournal(on), / failed: /)
      assert.match(frameOf(ask(on, 'operations').app.state), /done +succeeded after all/)
    })
  }

  test('stays while the update is paused, and is withdrawn when someone has resumed it', () => {
    const on = failOnce('image api api:2').pass(60)
    assert.doesNotMatch(readJournal(on), /after all/)
    on.swarm.changeService('api', spec => spec)
    assert.match(readJournal(on.pass(20)), /succeeded after all/)
  })

  test('stays if the service runs because it was changed again', () => {
    const on = failOnce('create --name new api:2')
    on.swarm.changeService('new', withContainer({ User: 'app' }))
    assert.doesNotMatch(readJournal(on.pass(120)), /after all/)
  })

  test('is corrected in the hold of a maintenance', () => {
    const spec = serviceSpec('api', { image: 'api:1', update: { Order: 'start-first', FailureAction: 'pause' } })
    const on = new AppOnSwarm(swarmAfterRuns([spec]))
    setImageBehaviour(on.swarm, 'api:1', { isMissing: true })
    ask(on, 'maintenance node4')
      .press('g', 'enter')
      .passUntil('it is on hold', () => on.held !== '')
    setImageBehaviour(on.swarm, 'api:1', {})
    on.swarm.changeService('api', same => same)
    assert.equal(on.pass(60).held, 'force update api succeeded after all')
    on.press('enter').passUntil('the node is empty', () => on.steps()[0] === 'node4 in-hand')
  })

  test('is no longer the reason for a hold when the checks pass again', () => {
    const on = new AppOnSwarm(swarmAfterRuns([serviceSpec('api')]))
    on.swarm.strike('node3', 'poweroff')
    ask(on.pass(30), 'maintenance node2').press('enter').pass(2)
    assert.match(frameOf(on.app.state), /On hold: Without node2 you lose the quorum/)
    on.swarm.strike('node3', 'start')
    assert.match(frameOf(on.pass(90).app.state), /On hold: the checks pass now/)
  })
})
