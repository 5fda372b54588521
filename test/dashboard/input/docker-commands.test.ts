import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { toHistoryEntry } from '../../../source/dashboard/input/commands.ts'
import { apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

function enter(line, { names = ['web', 'api', 'w2'], settings = {} } = {}) {
  const services = names.map(name => apiService({ name }))
  const tasks = names.flatMap(name => apiTasks(name, ['w1', 'w2']))
  return appWith({ ...wellReading, services, tasks }, settings)
    .press(':')
    .type(line)
    .press('enter')
}

const noticeOf = app => app.state.ui.navigation.notice?.text
const requestOf = app => app.state.swarm.operations.question?.request

describe('a pasted docker command', () => {
  for (const [line, screen] of [
    ['node ls', { kind: 'nodes' }],
    ['$ sudo docker service list', { kind: 'services' }],
    ['docker node ls # 노드 목록', { kind: 'nodes' }],
    ['docker secret ls', { kind: 'secrets' }],
    ['docker info', { kind: 'swarm' }],
    ['service ps web', enter('service web').view.screen],
    ['docker service ps --no-trunc web', enter('service web').view.screen],
    ['docker node ps', enter('node m1').view.screen],
    ['docker service logs -f --tail 20 web', enter('logs web').view.screen],
    ['docker node inspect --pretty w2', { kind: 'inspect', ref: { kind: 'node', id: nodeIdOf('w2') } }],
    ['docker service inspect w2', { kind: 'inspect', ref: { kind: 'service', id: serviceIdOf('w2') } }],
  ]) {
    test(`opens its screen: ${line}`, () => assert.deepEqual(enter(line).view.screen, screen))
  }

  for (const [line, own] of [
    ['docker node update --availability drain w1', 'drain w1'],
    ['node update w1 --availability=pause', 'pause w1'],
    ['docker node update --role manager w1', 'promote w1'],
    ['docker node promote w1 w1', 'promote w1'],
    ['docker node update --label-add "note=a b" --label-add ssd w1', 'label w1 note="a b" ssd='],
    ['docker service scale --detach=true web=5', 'scale web 5'],
    ['service update --replicas 5 web', 'update --replicas 5 web'],
    ['docker swarm update --task-history-limit 3', 'history-limit 3'],
    ['docker stack deploy -d -c "my stack.yml" shop', 'deploy shop "my stack.yml"'],
  ]) {
    test(`asks as :${own} does: ${line}`, () => {
      assert.ok(requestOf(enter(own)))
      assert.deepEqual(requestOf(enter(line)), requestOf(enter(own)))
    })
  }

  test('asks once about all its targets, which are of its kind', () => {
    const list = line =>
      requestOf(enter(line)).operations.map(({ kind, name, replicas }) => `${name} ${replicas ?? kind}`)
    assert.deepEqual(list('docker service scale web=5 api=7'), ['web 5', 'api 7'])
    assert.deepEqual(list('docker service rm w2 api'), ['w2 remove-service', 'api remove-service'])
    assert.deepEqual(list('docker node rm -f w2'), ['w2 remove-node'])
  })

  for (const [line, notice] of [
    ['docker service rm w1', /^There is no service "w1"/],
    ['docker service rm web nosuch', /^There is no service "nosuch"/],
    ['docker service scale web=many', /^web: /],
    ['docker node update --availability drain --role manager w1', /No key does exactly this/],
    ['docker node update --availability drain --label-add a=b w1', /No key does exactly this/],
    ['docker -H ssh://other node promote w1', /No key does exactly this/],
    ['docker service scale web 5', /web=3$/],
    ['docker service down web', /No key does exactly this/],
    ['node update --availability drian w1', /No key does exactly this/],
    ['docker service rm $NAME', /No key does exactly this/],
    ['docker service rm web && echo done', /No key does exactly this/],
    ['docker swarm join-token --rotate worker', /No key does exactly this/],
  ]) {
    test(`is refused as a whole: ${line}`, () => {
      const app = enter(line)
      assert.match(noticeOf(app), notice)
      assert.equal(requestOf(app), undefined)
    })
  }

  test('resumes a paused update, and otherwise opens the form of the service', async t => {
    const dashboard = await startDashboard(t, 'stuck-update', { columns: 100, rows: 30 })
    await dashboard.pass(20_000)
    await dashboard.enter(':docker service update web')
    assert.equal(dashboard.state().swarm.operations.question.request.operations[0].kind, 'resume-update')
    assert.equal(enter('docker service update web').state.ui.navigation.prompt.kind, 'form')
  })

  test('changes nothing in a read-only session', () => {
    assert.match(noticeOf(enter('docker node promote w1', { settings: { isReadOnly: true } })), /read-only/i)
  })

  test('yields to a service with the name of its verb', () => {
    for (const name of ['ls', 'update'])
      assert.equal(enter(`service ${name}`, { names: [name] }).view.screen.ref?.id, serviceIdOf(name))
  })

  test('leaves no password in the history', () => {
    assert.equal(toHistoryEntry('docker secret create db hunter2'), 'docker secret create db ')
  })
})
