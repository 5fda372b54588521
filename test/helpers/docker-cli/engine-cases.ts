import type { ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import { compareEngineVersions } from '../../../source/swarm/cluster/engines/engine-versions.ts'

/**
 * A service for the engine's checks. `yaml`: its settings in a stack file, or `flags` if only the CLI has them.
 * `template`, `endpoint`: the same for the API. `error`: a part of the engine's message. `since`: the first major version for which
 * the case holds. `later`: the result from another version on.
 */
export type EngineCase = {
  readonly yaml?: object
  readonly flags?: readonly string[]
  readonly template: ApiTaskSpec
  readonly endpoint?: object
  readonly outcome: 'refused' | 'rejected' | 'failed' | 'running'
  readonly error: string
  readonly since?: number
  readonly later?: Pick<EngineCase, 'outcome' | 'error'> & { readonly version: string }
}

type Settings = Omit<EngineCase, 'outcome' | 'error'>
type Container = NonNullable<ApiTaskSpec['ContainerSpec']>

const stack = (yaml: object, ContainerSpec: Container): Settings => ({ yaml, template: { ContainerSpec } })
const cli = (flags: string, ContainerSpec: Container): Settings => ({
  flags: flags.split(' '),
  template: { ContainerSpec },
})
const env = (...values: string[]): Settings => {
  const Env = values.map((value, index) => `V${index}=${value}`)
  return { flags: Env.map(entry => `--env=${entry}`), template: { ContainerSpec: { Env } } }
}
const mount = (Type: string, Source: string, ...targets: string[]): Settings => ({
  flags: targets.map(target => `--mount=type=${Type},src=${Source},dst=${target}`),
  template: { ContainerSpec: { Mounts: targets.map(Target => ({ Type, Source, Target })) } },
})
const volume = (option: string, VolumeOptions: object): Settings =>
  cli(`--mount=src=data,dst=/data,${option}`, {
    Mounts: [{ Type: 'volume', Source: 'data', Target: '/data', VolumeOptions }],
  })
const limit = (limits: object, Limits: object): Settings => ({
  yaml: { deploy: { resources: { limits } } },
  template: { Resources: { Limits } },
})
const log = (Name: string, Options: Record<string, string>): Settings => ({
  yaml: { logging: { driver: Name, options: Options } },
  template: { LogDriver: { Name, Options } },
})
const hostname = (Hostname: string) => stack({ hostname: Hostname }, { Hostname })
const signal = (StopSignal: string) => stack({ stop_signal: StopSignal }, { StopSignal })
const sysctls = (Sysctls: Record<string, string>) => stack({ sysctls: Sysctls }, { Sysctls })
const since = (version: number, settings: Settings): Settings => ({ ...settings, since: version })

const REFUSED: readonly (readonly [Settings, string])[] = [
  [
    hostname('{{.Node.Name}}'),
    `expanding hostname failed: template: expansion:1:7: executing "expansion" at <.Node.Name>: can't evaluate field Name in type struct { ID string; Hostname string; Platform template.Platform }`,
  ],
  [env('{{ .Title }} is down'), 'expanding env failed: expanding env "V0='],
  [
    hostname('é\né{{ .Title }}'),
    `2:5: executing "expansion" at <.Title>: can't evaluate field Title in type *template.Context`,
  ],
  [hostname('{{.Service.Labels.tier}}'), 'map has no entry for key "tier"'],
  [hostname('{{.Node.ID.Short}}'), 'field Short in type string'],
  [hostname('{{if .Node.ID}}a{{end}}{{print .Task.Number}}'), 'field Number'],
  [hostname('{{range .Alerts}}a{{end}}'), 'field Alerts'],
  [hostname('{{ inventory_hostname }}'), 'expansion:1: function "inventory_hostname" not defined'],
  [hostname('{{.Node.ID | upper}}'), 'function "upper" not defined'],
  [cli('--hostname={{$labels.job}}', { Hostname: '{{$labels.job}}' }), 'undefined variable "$labels"'],
  [hostname('{{.Node.ID'), 'unclosed action'],
  [hostname('{{.Node.ID}'), "bad character U+007D '}'"],
  [hostname('{{.Task-Slot}}'), "bad character U+002D '-'"],
  [hostname('{{#each}}'), 'unexpected "#" in command'],
  [hostname('{{"a}}'), 'unterminated quoted string'],
  [hostname('{{"a":1}}'), 'expected :='],
  [hostname('{{}}'), 'missing value for command'],
  [hostname('{{end}}'), 'unexpected {{end}}'],
  [hostname('{{if .Node.ID}}a'), 'unexpected EOF'],
  [
    hostname('{{template "title" .}}'),
    '1:11: executing "expansion" at <{{template "title" .}}>: template "title" not defined',
  ],
  [mount('volume', 'data{{.Slot}}', '/data'), 'expanding mounts failed: expanding mount source "data{{.Slot}}"'],
  [mount('volume', 'data', '/{{.Slot}}'), 'expanding mount target "/{{.Slot}}"'],
  [
    volume('volume-label=a={{.Slot}}', { Labels: { a: '{{.Slot}}' } }),
    'expanding volume labels: expanding map entry "a"=',
  ],
  [
    volume('volume-opt=device={{.Slot}}', { DriverConfig: { Options: { device: '{{.Slot}}' } } }),
    'expanding volume driver config',
  ],
  [mount('image', 'assets', '/assets'), 'invalid MountType: "image"'],
]

const REJECTED: readonly (readonly [Settings, string])[] = [
  [mount('volume', 'data', 'data'), 'invalid mount target, must be an absolute path: data'],
  [mount('bind', 'conf', '/conf'), 'invalid bind mount source, must be an absolute path: conf'],
  [mount('volume', '/srv', '/data'), 'invalid volume mount source, must not be an absolute path: /srv'],
  [mount('tmpfs', 'cache', '/cache'), 'invalid tmpfs source, source must be empty'],
  [mount('npipe', 'pipe', '/pipe'), 'mount type unknown'],
  [mount('volume', 'data', '/'), "destination can't be '/'"],
  [mount('volume', 'data', '/data', '/data/'), 'Duplicate mount point: /data/'],
  [mount('volume', 'd', '/data'), 'volume name is too short'],
  [mount('volume', 'data/{{.Task.Slot}}', '/data'), '"data/1" includes invalid characters'],
  [
    {
      ...cli('--mount=dst=/data,ro', { Mounts: [{ Type: 'volume', Target: '/data', ReadOnly: true }] }),
      later: { version: '29.2.0', outcome: 'running', error: '' },
    },
    'must not set ReadOnly mode',
  ],
  [since(27, volume('volume-subpath=a/../../b', { Subpath: 'a/../../b' })), 'subpath must be a relative path'],
  [limit({ cpus: '5000' }, { NanoCPUs: 5000e9 }), 'of CPUs is from 0.01 to'],
  [limit({ memory: '5M' }, { MemoryBytes: 5 * 2 ** 20 }), 'Minimum memory limit allowed is 6MB'],
  [stack({ working_dir: 'app' }, { Dir: 'app' }), "the working directory 'app' is invalid"],
  [signal('SIGEND'), 'signal: SIGEND'],
  [stack({ environment: ['=1'] }, { Env: ['=1'] }), 'invalid environment variable'],
  [stack({ extra_hosts: ['db:primary'] }, { Hosts: ['primary db'] }), 'invalid IP address in add-host: "primary"'],
  [stack({ cap_add: ['ADMIN'] }, { CapabilityAdd: ['CAP_ADMIN'] }), 'invalid CapAdd: unknown capability: "CAP_ADMIN"'],
  [stack({ cap_drop: ['RAW'] }, { CapabilityDrop: ['CAP_RAW'] }), 'invalid CapDrop'],
  [stack({ isolation: 'hyperv' }, { Isolation: 'hyperv' }), "invalid isolation 'hyperv' on linux"],
  [since(27, cli('--oom-score-adj=1001', { OomScoreAdj: 1001 })), 'range for oom score adj'],
  [log('json-file', { 'max-files': '3' }), "unknown log opt 'max-files' for json-file log driver"],
  [log('local', { size: '1m' }), "unknown log opt 'size' for log driver local"],
  [log('json-file', { mode: 'async' }), 'logging mode not supported: async'],
]

const FAILED: readonly (readonly [Settings, string])[] = [
  [sysctls({ 'vm.max_map_count': '262144' }), 'vm.max_map_count'],
  [
    {
      ...hostname('{{.Node.ID}}-{{.Service.ID}}-{{.Task.ID}}'),
      later: { version: '29.7.0', outcome: 'rejected', error: 'is too long (maximum 64 bytes)' },
    },
    'sethostname: ',
  ],
  [limit({ cpus: '0.005' }, { NanoCPUs: 5e6 }), 'OCI runtime create failed'],
  [log('json-file', { 'max-size': 'big' }), "invalid size: 'big'"],
  [log('json-file', { 'max-file': '0' }), 'max-file cannot be less than 1'],
  [
    since(28, {
      flags: ['--network=host', '--publish=80'],
      endpoint: { Ports: [{ TargetPort: 80 }] },
      template: { Networks: [{ Target: 'host' }] },
    }),
    // The engine connects the networks in a random order, which decides the rest of the message.
    'failed to set up container networking',
  ],
  [
    since(28, {
      flags: ['--network=host', '--sysctl=net.core.somaxconn=1024'],
      template: { Networks: [{ Target: 'host' }], ContainerSpec: { Sysctls: { 'net.core.somaxconn': '1024' } } },
    }),
    'not allowed in host network namespace',
  ],
]

const RUNNING: readonly Settings[] = [
  env(
    '{{.Node.Hostname}} {{.Node.Platform.OS}} {{.Task.Name}} {{$.Service.Name}} {{.}} {{.Service.Labels}}',
    '{{index .Service.Labels "x"}}',
    '{{if eq .Task.Slot "1"}}a{{else if .Unknown}}b{{else}}{{.Unknown}}{{end}}',
    '{{printf "%s-%d" .Task.Slot -1 | len}} {{print 1.5e+3 .5 0x1F true nil}}',
    '{{join "-" .Service.Name (slice .Node.ID 0 3)}}',
    '{{"{{"}} .Title {{"}}"}} {{`{{ .Title }}`}} {{"\\"}}"}} {{\'}\'}}',
    '{{with .Node}}{{.Hostname}}{{end}} {{(.Node).ID}} {{$n:=.Node}}{{$n.ID}}',
    '{{range $k, $v := .Service.Labels}}{{$k}}{{$v}}{{break}}{{end}}',
    '{{- /* {{ name }} */ -}} {{- .Task.Slot -}} {{-3}} {{\n.Task.ID\n}}',
    '{{or .Task.Slot .Unknown}} {{.Expand "a"}}',
    '{{template "a" .Node}}{{define "a"}}{{.ID}}{{end}}',
    '{{$ = .Node}}{{$.ID}} {{$é := 1}}{{$é}}',
    '{"a":{"b":1}}',
  ),
  hostname('a'.repeat(64)),
  mount('volume', '{{.Service.Name}}-{{print .Task.Slot}}', '/data', '/data/{{.Task.Slot}}'),
  limit({ cpus: '1', memory: '32M' }, { NanoCPUs: 1e9, MemoryBytes: 32 * 2 ** 20 }),
  ...['term', '15', 'SIGRTMIN+3'].map(signal),
  stack(
    { cap_add: ['net_bind_service'], cap_drop: ['ALL'] },
    { CapabilityAdd: ['net_bind_service'], CapabilityDrop: ['ALL'] },
  ),
  stack({ extra_hosts: ['db:10.1.1.1', 'mq:fd00::1'] }, { Hosts: ['10.1.1.1 db', 'fd00::1 mq'] }),
  sysctls({ 'net.core.somaxconn': '1024', 'kernel.shmmax': '1000000' }),
  log('json-file', {
    'max-size': '1.5 MB',
    'max-file': '1',
    tag: '{{.Name}}',
    mode: 'non-blocking',
    'cache-disabled': 'true',
  }),
]

export const ENGINE_CASES: readonly EngineCase[] = [
  ...REFUSED.map(([settings, error]) => ({ ...settings, error, outcome: 'refused' as const })),
  ...REJECTED.map(([settings, error]) => ({ ...settings, error, outcome: 'rejected' as const })),
  ...FAILED.map(([settings, error]) => ({ ...settings, error, outcome: 'failed' as const })),
  ...RUNNING.map(settings => ({ ...settings, error: '', outcome: 'running' as const })),
]

/** The case as it is on this version of the engine. */
export const adaptCase = (row: EngineCase, version: string): EngineCase =>
  row.later !== undefined && compareEngineVersions(version, row.later.version) >= 0 ? { ...row, ...row.later } : row

export const formatCase = ({ outcome, yaml, flags }: EngineCase): string =>
  `${outcome}: ${JSON.stringify(yaml ?? flags).slice(0, 100)}`
