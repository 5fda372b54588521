# Every word that a scenario may have had.
name: every-word
about: A swarm that has a little of everything.
history: 2h

machines:
  - { name: m, count: 3, role: manager, cpus: 4, memory: 8GiB, labels: { zone: a } }
  - name: w
    count: 2
    role: worker
    availability: active
    cpus: 2.5
    memory: 4GiB
    os: linux
    arch: aarch64
    labels: { zone: b, disk: ssd }
    engine-labels: { rack: r7 }
  - { name: old, availability: drain, address: 10.0.9.7 }
  - { name: full, availability: pause, os: windows }
  - { name: spare, role: none }

images:
  shop/api: { pull: 2s..4s, create: 100ms, start: 1s..2s, stop: 500ms, memory: 96MiB }
  shop/api:2.0: { exit-after: 3s..8s, exit-code: 1, exit-chance: 0.75 }
  shop/cache: { exit-after: 20s, exit-pattern: "exit,run", stop: never }
  shop/search: { healthy-after: 2s, unhealthy-after: 40s..60s, unhealthy-chance: 0.5 }
  shop/lost: { missing: true }
  shop/broken: { start-error: "exec: \"serve\": executable file not found in $PATH" }
  shop/web:
    log-first: [web listens on :3000]
    log-every: 400ms..2s
    log: [GET / 200 12ms, "2> GET /basket 500 9ms"]
    log-last: ["2> bye"]

networks: [front, back]
secrets: [db-password]
configs: [nginx.conf, flags]

services:
  api:
    image: shop/api:1.9
    args: [serve, --port, "8080"]
    env: [LEVEL=info, "REGION=north"]
    mode: replicated
    replicas: 4
    ports: [8080:80, 53:53/udp, 9000]
    constraints: [node.platform.os == linux]
    spread: [node.labels.zone]
    max-per-node: 3
    reserve: { cpus: 0.25, memory: 128MiB }
    limit: { cpus: 1, memory: 512MiB }
    update: { parallelism: 2, delay: 5s, monitor: 8s, on-failure: rollback, max-failure-ratio: 0.25, order: start-first }
    rollback: { parallelism: 0, delay: 1s, monitor: 4s, on-failure: continue, max-failure-ratio: 0.5, order: stop-first }
    restart: { condition: on-failure, delay: 3s, max-attempts: 9, window: 2m }
    health: { test: curl -f localhost, interval: 5s, timeout: 2s, retries: 4, start-period: 10s }
    stop-grace: 20s
    labels: { tier: front, swarmtop.sim.start: 2s }
    stack: shop
    networks: [front, back]
    secrets: db-password
    configs: [flags]
    load: 80
  web: { image: shop/web:3.1, replicas: 2, networks: front, configs: nginx.conf }
  agent: { image: shop/agent:1, mode: global }
  cache: { image: shop/cache:7 }
  search: { image: shop/search:3, health: { interval: 5s, retries: 3 } }
  import: { image: shop/import:5, mode: replicated-job, replicas: 6, max-concurrent: 2 }
  sweep: { image: shop/sweep:1, mode: global-job }
  lost: { image: shop/lost:1 }
  broken: { image: shop/broken:1, restart: { condition: none } }

timeline:
  - { at: -90m, crash: web, exit-code: 137 }
  - { at: 10s, create: { late: { image: shop/late:1, replicas: 3 } } }
  - { at: 20s, every: 5m, image: { api: [shop/api:2.0, shop/api:1.9] } }
  - { at: 25s, every: 1m, scale: { web: [5, 2] } }
  - { at: 30s, every: 1m, load: { api: [200, 20] } }
  - { at: 35s, force-update: agent }
  - { at: 40s, roll-back: api }
  - { at: 45s, remove: [late, lost] }
  - { at: 50s, crash: [cache, web] }
  - { at: 55s, pause: w1 }
  - { at: 60s, drain: w2 }
  - { at: 65s, activate: [w1, w2] }
  - { at: 70s, promote: w1 }
  - { at: 80s, demote: w1 }
  - { at: 90s, poweroff: w2 }
  - { at: 95s, stop: w1 }
  - { at: 100s, start: all }
  - { at: 110s, cut: m3 }
  - { at: 120s, heal: m3 }
  - { at: 130s, every: 5m, kill: leader }
