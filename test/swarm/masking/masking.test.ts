import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { maskSetting } from '../../../source/swarm/masking/mask-text.ts'

const maskPasswords = (value: string) => maskSetting('note', value)

describe('masks', () => {
  test('passwords in URLs, including an @ in a password', () => {
    assert.equal(maskPasswords('https://me:x@logs.example.com/a'), 'https://me:•••@logs.example.com/a')
    assert.equal(maskPasswords('https://me:p@ss@logs.example.com/a'), 'https://me:•••@logs.example.com/a')
    assert.equal(maskPasswords('http://a:b@one, http://c:d@two'), 'http://a:•••@one, http://c:•••@two')
    assert.equal(maskPasswords('https://logs.example.com:8080/a'), 'https://logs.example.com:8080/a')
  })

  test('the password of a connection string without a scheme, but not the digest of an image', () => {
    assert.equal(maskPasswords('dsn=app:x@tcp(db:3306)/shop'), 'dsn=app:•••@tcp(db:3306)/shop')
    assert.equal(maskPasswords('app:x@db'), 'app:•••@db')
    assert.equal(maskPasswords('redis:8@sha256:0123'), 'redis:8@sha256:0123')
    assert.equal(maskPasswords('registry:5000/web:1.2@sha256:0123'), 'registry:5000/web:1.2@sha256:0123')
  })

  test('options with the name of a secret', () => {
    assert.equal(maskPasswords('username=me,password=x,vers=3'), 'username=me,password=•••,vers=3')
    assert.equal(maskPasswords('/v1?token=x&page=2'), '/v1?token=•••&page=2')
    assert.equal(maskPasswords('url=https://h/a?token=x&page=2'), 'url=https://h/a?token=•••&page=2')
  })

  test('nothing in a very long label', () => {
    const label = 'key'.repeat(1_000_000)
    assert.equal(maskPasswords(label), label)
  })

  test('the value of a setting whose name is too long to be checked', () => {
    assert.equal(maskSetting('x'.repeat(1000), 'a'), 'a')
    assert.equal(maskSetting('x'.repeat(1001), 'a'), '•••')
  })

  test('the whole value of a setting with the name of a secret, if it is not empty', () => {
    assert.equal(maskSetting('api-key', 'x'), '•••')
    assert.equal(maskSetting('api-key', ''), '')
    assert.equal(maskSetting('zone', 'a'), 'a')
    assert.equal(maskSetting('dbpwd', 'x'), '•••')
    assert.equal(maskSetting('traefik.auth', 'x'), '•••')
    assert.equal(maskSetting('author', 'ann'), 'ann')
  })
})
