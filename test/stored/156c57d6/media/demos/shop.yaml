# The swarm of the demos: three managers and three workers in three zones, a small shop on them.
machines:
  - { name: m1, role: manager, labels: { zone: a } }
  - { name: m2, role: manager, labels: { zone: b } }
  - { name: m3, role: manager, labels: { zone: c } }
  - { name: w1, labels: { zone: a } }
  - { name: w2, labels: { zone: b } }
  - { name: w3, labels: { zone: c } }
history: 26h

images:
  shop/web:
    start: 1s..2s
    log-first: ["web listens on :3000"]
    log-every: 400ms..2s
    log: [GET / 200 12ms, GET /products/41 200 31ms, GET /basket 200 9ms]
  shop/api:
    start: 1s..2s
    log-first: ["api listens on :8080"]
    log-every: 700ms..3s
    log: [GET /v1/items 200 6ms, POST /v1/items 201 14ms]
  # Not fit to run: it wants a setting that nobody has given it.
  shop/api:5.0:
    exit-after: 2s..3s
    exit-code: 1
    log-last: ["2> fatal: no value for API_REGION"]
  shop/mailer:
    log-first: [mailer ready]
    log-every: 5s..20s
    log: ["mail {n} sent"]
    log-last: ["2> error: smtp.example.com closed the connection"]

services:
  edge:
    image: traefik:3.4
    mode: global
    ports: [80, 443]
    reserve: { memory: 64MiB }
  web:
    image: shop/web:3.1
    replicas: 6
    reserve: { cpus: 0.25, memory: 256MiB }
    spread: [node.labels.zone]
    update: { parallelism: 2, delay: 2s }
    load: 120
  api:
    image: shop/api:4.8
    replicas: 4
    reserve: { cpus: 0.5, memory: 256MiB }
    update: { parallelism: 1, delay: 3s, monitor: 8s, on-failure: rollback, order: start-first }
    load: 60
  mailer:
    image: shop/mailer:0.9
    replicas: 2
    reserve: { memory: 128MiB }
  search:
    image: opensearch:3
    replicas: 2
    reserve: { cpus: 1, memory: 1GiB }
    max-per-node: 1
  orders:
    image: postgres:17
    volumes: [orders:/var/lib/postgresql/data]
    constraints: [node.labels.zone == a, node.role == worker]
    reserve: { cpus: 1, memory: 2GiB }

timeline:
  # What has happened before anyone looks: slots remember it.
  - { at: -13m, crash: mailer, exit-code: 1 }
  - { at: -11m, image: { web: shop/web:3.2 } }
  - { at: -8m, poweroff: w3 }
  - { at: -6m, start: w3 }
  - { at: -3m, crash: mailer, exit-code: 137 }
  - { at: -90s, crash: web, exit-code: 1 }

  # What happens later than in most demos: an update that fails, a machine that is lost, and then the leader.
  - { at: 2m, image: { api: shop/api:5.0 } }
  - { at: 160s, poweroff: w2 }
  - { at: 210s, kill: leader }
  - { at: 250s, start: all }
