import assert from 'node:assert/strict'
import { test } from 'node:test'
import { maskMessage } from '../../../source/swarm/masking/mask-message.ts'

test('a message keeps everything except its password', () => {
  for (const message of [
    'mount failed: username=bob,password=Hunter22',
    'mount //nas/media:/v, data: username=bob%Hunter22: permission denied',
    'exec: "redis-cli -h db -a Hunter22 ping": executable file not found in $PATH',
    'failed to initialize logging driver: Post "https://app:Hunter22@logs.example.com/push": EOF',
    'login failed with auth:Hunter22',
  ])
    assert.equal(maskMessage(message), message.replace('Hunter22', '•••'))
})

test('a message without a password stays as it is', () => {
  for (const message of [
    'No such image: auth:prod',
    'No such image: teampass:3.1',
    'manifest for shop-auth:staging not found: manifest unknown',
    'failed to authorize: failed to fetch oauth token: Post "https://auth.example.com/token": EOF',
    'create shop_secrets: VolumeDriver.Create: no space left on device',
    'invalid mount config for type "bind": bind source path does not exist: /srv/secrets/db_password',
    'exec: "nginx -c /etc/nginx.conf -p /srv": executable file not found in $PATH',
    'iptables failed: iptables --wait -t nat -A DOCKER -p tcp -d 0/0 --dport 80 -j DNAT: exit status 1',
    'unable to find user app: no matching entries in passwd file',
    "secret 'db_password' is in use by the following service: shop_auth",
    'secret not found: db_password_v2',
    'A valid join token is necessary to join this cluster',
    'update paused due to failure or early termination of task k2v7x0q9m4c1b8n5z3w6r0t7y',
  ])
    assert.equal(maskMessage(message), message)
})
