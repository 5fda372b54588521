import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findCommands, PROMPT_COMMANDS } from '../../../source/dashboard/input/commands.ts'

/** Every word that runs a command. `ev[ents]` stands for `ev`, `eve` and so on. Add words, but never remove one. */
const RELEASED = `
  activate: ac[tivate] unc[ordon]
  at: at go[to]
  check-network: che[ck-network] pi[ng]
  checks: checks
  configs: conf[igs] cf[g]
  contexts: conte[xts] ct[x]
  create: cr[eate]
  demote: dem[ote]
  deploy: dep[loy]
  doctor: do[ctor] dr
  drain-gracefully: drain-[gracefully] gr[aceful]
  drain: drain
  edit: ed[it]
  events: ev[ents] timel[ine]
  exec: exe[c] sh[ell]
  filter: fil[ter]
  find: fin[d]
  force: fo[rce-update] rest[art]
  gif: gi[f] recor[d] cast
  help: h[elp]
  history-limit: hi[story-limit]
  image: im[age] im[g]
  init: ini[t]
  inspect: in[spect] des[cribe] y[aml]
  join: j[oin-token]
  label: lab[els]
  leave: le[ave]
  local: loc[al]
  logs: log[s]
  machine: mac[hine]
  maintenance: mai[ntenance]
  matrix: mat[rix] mx
  measure: me[asure]
  mouse: mo[use]
  networks: ne[tworks]
  nodes: no[des]
  now: now li[ve]
  operations: op[erations] op[s]
  overview: ov[erview] ho[me] pu[lse]
  pause: pa[use] cor[don]
  plan: pl[an]
  promote: pr[omote]
  prune: pru[ne]
  quit: qui[t] q[!] ex[it]
  rebalance: reb[alance] rb sp[read]
  recovery: rec[overy] quo[rum]
  remove: rem[ove] rm del[ete]
  restart-task: restart-[task]
  resume: resu[me] conti[nue]
  revert: rev[ert]
  rollback: ro[llback] ro[ll-back] und[o]
  rotate: rot[ate]
  scale: sc[ale]
  secrets: sec[rets]
  services: ser[vices] sv[c]
  sort: so[rt] or[der]
  stacks: st[acks]
  start: star[t]
  stop: sto[p]
  swarm: sw[arm]
  tasks: ta[sks] ps
  theme: th[eme] sk[in]
  time: time lan[es]
  top: to[p]
  trends: tr[ends] ch[arts]
  update: up[date]
  utc: ut[c]
  volumes: v[olumes]
  what-if: wha[t-if] whatif
  why: w[hy]
`

const listPrefixes = (word: string, least = 1) =>
  Array.from({ length: word.length - least + 1 }, (_, index) => word.slice(0, least + index))

const commandByWord = new Map(
  RELEASED.trim()
    .split('\n')
    .flatMap(line => {
      const [name, ...forms] = line.trim().split(/:? /)
      const words = forms.flatMap(form => listPrefixes(form.replace(/[[\]]/g, ''), form.split('[')[0].length))
      return words.map(word => [word, name])
    }),
)

test('every released prefix runs its command', () => {
  for (const [word, name] of commandByWord)
    assert.deepEqual(
      findCommands(word).map(found => found.name),
      [name],
      word,
    )
})

test('the list has every prefix that runs a command', () => {
  const names = PROMPT_COMMANDS.flatMap(({ name, aliases = [], unlistedNames = [] }) => [
    name,
    ...aliases,
    ...unlistedNames,
  ])
  const working = names.flatMap(name => listPrefixes(name)).filter(word => findCommands(word).length === 1)
  assert.deepEqual(
    working.filter(word => !commandByWord.has(word)),
    [],
  )
})
