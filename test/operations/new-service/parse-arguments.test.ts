import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { listCreateWords } from '../../../source/operations/create-service.ts'
import { checkServiceArguments, parseCreateArguments } from '../../../source/operations/new-service/parse-arguments.ts'
import { buildServiceSpec } from '../../../source/operations/new-service/service-options.ts'
import { seeded } from '../../helpers/properties.ts'
import { assertClearSentence, assertPlainData, damagedText } from '../../helpers/texts/damaged-input.ts'

function parse(text: string) {
  const parsed = parseCreateArguments(text)
  return parsed.kind === 'valid' ? parsed.operation : assert.fail(JSON.stringify(parsed))
}

describe('the words of the docker command', () => {
  const cases: readonly (readonly [typed: string, words: readonly string[]])[] = [
    ['nginx', ['nginx']],
    [
      '-d -q --name=web -p80:80 -p=443:443 nginx',
      ['--name', 'web', '--publish', '80:80', '--publish', '443:443', 'nginx'],
    ],
    ['--update-delay 90 --replicas 007 nginx', ['--update-delay', '90s', '--replicas', '7', 'nginx']],
    ['alpine ping -c 3 --name x', ['alpine', 'ping', '-c', '3', '--name', 'x']],
    [`alpine sh -c 'echo $A | wc'`, ['alpine', 'sh', '-c', 'echo $A | wc']],
    [String.raw`-e A="it's \"so\" \$5" -- alpine a\ b ''`, ['--env', `A=it's "so" $5`, 'alpine', 'a b', '']],
  ]
  for (const [typed, words] of cases) {
    test(typed, () => assert.deepEqual(listCreateWords(parse(typed)).slice(3), words))
  }
})

describe('invalid arguments get one sentence', () => {
  const cases: readonly (readonly [typed: string, sentence: string])[] = [
    ['--name web', 'IMAGE is missing: name one, such as nginx:1.27'],
    ['Nginx', 'IMAGE "Nginx" is not valid: write name:tag, in lower case'],
    ['--replicas nginx', '--replicas needs a whole number, not "nginx"'],
    ['--replicas', '--replicas needs a whole number'],
    ['--name a.b nginx', '--name needs up to 63 letters, digits, - and _, with a letter or digit at each end'],
    [
      '-p 70000:80 nginx',
      '--publish needs PUBLISHED:TARGET from 1 to 65535, such as 8080:80 or 53:53/udp, not "70000:80"',
    ],
    ['--update-delay -5s nginx', '--update-delay needs a duration such as 10s or 1m30s, not "-5s"'],
    ['-e =secret nginx', '--env needs NAME=VALUE'],
    [
      '--mode global --replicas 2 nginx',
      "--replicas can't be used with --mode global, which runs one task on each node",
    ],
    [`alpine echo 'a`, 'A quote is not closed'],
  ]
  for (const [typed, sentence] of cases) {
    test(typed, () => {
      const parsed = parseCreateArguments(typed)
      assert.equal(parsed.kind === 'invalid' && `${parsed.argument} ${parsed.text}`, sentence)
    })
  }
})

describe('everything else is left to the docker CLI', () => {
  const cases: readonly (readonly [typed: string, argument: string])[] = [
    ['--mount src=a,dst=/a nginx', '--mount'],
    ['--constructor x nginx', '--constructor'],
    ['-dt nginx', '-d'],
    ['-e TOKEN nginx', 'this -e'],
    ['-p 80-82:80-82 nginx', 'this -p'],
    ['--mode replicated-job alpine', 'this --mode'],
    ['-p 80:80/TCP nginx', 'this -p'],
  ]
  for (const [typed, argument] of cases) {
    test(typed, () => assert.deepEqual(parseCreateArguments(typed), { kind: 'needs-cli', argument }))
  }
})

test('shell syntax that would run on this machine is refused, and so is an empty value', () => {
  for (const [typed, argument] of [
    ['alpine echo hi > notes.txt', '>'],
    ['-e A=$HOME nginx; ls', ';'],
    ['-e "A=$(id)" nginx', '$('],
    ['-e A=`id` nginx', '`'],
    ['-e A="$HOME" nginx', '$'],
    ['nginx # web', '#'],
    ['--user= nginx', '--user'],
    ['--mode global --replicas-max-per-node 1 nginx', '--replicas-max-per-node'],
  ] as const) {
    assert.partialDeepStrictEqual(parseCreateArguments(typed), { kind: 'invalid', argument }, typed)
  }
  assert.deepEqual(parse("alpine sh -c 'echo $(id) > a'").args, ['sh', '-c', 'echo $(id) > a'])
})

test('repeated options add up or replace each other, and a section that is begun gets its defaults', () => {
  const typed =
    '-e A=1 -e B=2 --health-cmd x --health-cmd y --update-delay 1s -p published=53,target=5,protocol=udp r:5000/a b'
  assert.deepEqual(buildServiceSpec(parse(typed)), {
    Name: '',
    Labels: {},
    Mode: { Replicated: {} },
    TaskTemplate: {
      ContainerSpec: {
        Image: 'r:5000/a:latest',
        Init: false,
        Args: ['b'],
        Env: ['A=1', 'B=2'],
        Healthcheck: { Test: ['CMD-SHELL', 'y'] },
      },
    },
    UpdateConfig: {
      Parallelism: 1,
      Delay: 1e9,
      FailureAction: 'pause',
      Monitor: 5e9,
      MaxFailureRatio: 0,
      Order: 'stop-first',
    },
    EndpointSpec: {
      Mode: 'vip',
      Ports: [{ Protocol: 'udp', TargetPort: 5, PublishedPort: 53, PublishMode: 'ingress' }],
    },
  })
})

test('damaged arguments give a spec, need the docker CLI, or get a sentence', async () => {
  const samples = [
    '--name=shop_web --replicas 3 -p8080:80/udp -p published=443,target=443,mode=host nginx:1.27',
    '--limit-cpu 0.5 --reserve-memory 512M --update-delay 1m30s --restart-delay 90 --update-max-failure-ratio 0.2 redis',
    `--mode global -l tier=edge -e A="it's so" --constraint node.role==worker alpine sh -c 'echo $A'`,
  ]
  for (const sample of samples) parse(sample)
  const property = fc.property(damagedText(samples), text => {
    const parsed = parseCreateArguments(text)
    if (parsed.kind === 'invalid') assertClearSentence(`${parsed.argument} ${parsed.text}`, text)
    if (parsed.kind !== 'valid') return
    assertPlainData(buildServiceSpec(parsed.operation))
    assert.equal(checkServiceArguments(parsed.operation).kind, 'valid', 'The rewritten values are not valid')
  })
  await fc.assert(property, seeded(300))
})
