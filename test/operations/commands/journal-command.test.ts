import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MASKED_VALUE } from '../../../source/basics/shell-command.ts'
import { formatJournalCommand } from '../../../source/operations/commands/journal-command.ts'
import { parseOtherCommand, wordsOf } from '../../../source/operations/commands/user-command.ts'

for (const [typed, expected = typed] of [
  ['docker service update --limit-memory 32M --detach=false shop_api'],
  ['docker service scale shop_auth=3 shop_api=2'],
  ['docker secret rm db_password'],
  ["docker service update --constraint-add 'node.role == worker' api"],
  [
    'docker node update --label-add zone=a --label-add token=abc w1',
    'docker node update --label-add zone=a --label-add token=• w1',
  ],
  ['docker service update -d --env-add=LEVEL=debug api', 'docker service update --detach --env-add LEVEL=• api'],
  [
    'docker service update --args hunter2 --health-cmd hunter2 api',
    'docker service update --args • --health-cmd • api',
  ],
  ['docker service update --mount-add dst=/a,volume-opt=o=hunter2 api', 'docker service update --mount-add • api'],
  ['docker service create -p 80:80 redis --name hunter2', 'docker service create --publish 80:80 redis •'],
  ['docker service create -deA=hunter2 redis', 'docker service create •'],
  ['docker swarm join --token hunter2 m1', 'docker swarm join --token • m1'],
  ['docker service update --env-add DB_PASSWORD:hunter2 api', 'docker service update --env-add • api'],
  ['docker service update --mount-add src=u:hunter2@h/x,dst=/d api', 'docker service update --mount-add • api'],
  ['docker service update --image auth:1 --secret-add source=db_password2,target=key api'],
  ['docker login -p hunter2', null],
  ['docker --config hunter2 service ls', null],
]) {
  test(`the journal has ${expected ?? 'no arguments'} for ${typed}`, () => {
    assert.equal(
      formatJournalCommand(wordsOf(parseOtherCommand(typed))),
      expected?.replaceAll('•', MASKED_VALUE) ?? null,
    )
  })
}
