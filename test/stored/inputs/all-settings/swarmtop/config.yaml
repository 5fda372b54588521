# Every word that a configuration may have had, none with its usual value.
interval: 2500ms
theme: high-contrast
screen: doctor
time: utc
zone-label: rack
bell: true
mouse: false
columns:
  nodes: [hostname, status, avail, manager, tasks, rsvd, maintenance, engine, address, platform, labels]
  services: [labels, ports, update, image, replicas, mode, name]
  tasks: [name, image, node, desired, current, error, ports]
  stacks: [name, services, running, tasks, short, updating, networks]
  networks: [name, driver, scope, subnets, flags, used, id, labels]
  volumes: [name, driver, scope, used, created, mount, labels]
  secrets: [name, created, updated, driver, used, id, labels]
  configs: [name, created, updated, driver, used, id, labels]
  contexts: [name, description, endpoint, error]
  doctor: [severity, finding, key]
  operations: [time, name, state, text, command]
keys:
  help: ["?", tab]
  overview: α
  nodes: β
  services: γ
  tasks: δ
  stacks: ε
  swarm: ζ
  events: η
  matrix: θ
  trends: ι
  logs: κ
  why: λ
  lanes: μ
  inspect: ν
  filter: ξ
  command: ο
  open: π
  back: ρ
  leave: σ
  quit: [ctrl+c, ctrl+q]
  next-panel: τ
  previous-panel: υ
  shorter-window: φ
  longer-window: χ
  rebalance: ψ
  down: ω
  up: а
  right: б
  left: в
  page-down: [ctrl+v, pagedown]
  page-up: PgUp
  first: Home
  last: г
  next-hit: д
  previous-hit: е
  sort: ж
  flip-sort: з
  mark: [space, delete]
  copy: и
  read-now: [F5]
  last-view: []
  drain: й
  activate: к
  pause: л
  promote: м
  demote: н
  maintenance: о
  label-node: п
  remove-node: р
  force-update: с
  scale: т
  change-image: у
  roll-back: ф
  resume-update: х
  label-service: ц
  remove-service: ч
  remove-stack: ш
  to-service: щ
  to-node: ъ
  follow: ы
  wrap: ь
  times: э
  full: ю
  only-hits: я
  save: А
  since-tail: Б
  since-head: В
  since-1m: Г
  since-5m: Д
  since-15m: Е
  since-30m: Ж
  since-1h: З
  fold: И
  fold-all: Й
  reveal: К
  format: Л
  pager: М
  editor: Н
  reveal-tokens: О
  history-limit: П
  choose: Р
  start-rebalance: С
  copy-commands: []
  go-on: Т
  change-manner: У
  hold: Ф
  skip: Х
  take-over: Ц
  give-up: Ч
  leave-as-is: Ш
  stop: Щ
  kill: Ъ
  start: Ы
  cut: Ь
  pause-time: Э
  slower: Ю
  faster: Я
  step: Α
  step-back: Β
  last-event: ←
  next-event: [→, ctrl+n]
  now: Γ
read-only: true
ascii: true
color: false
