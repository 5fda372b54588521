about: The swarm of the tutorial. It has two managers, and version 2.0 of web crashes. Nothing happens until you act.
failing-tags: true
history: 1h

machines:
  - { name: node, count: 2, role: manager }
  - { name: node, count: 2 }

images:
  shop/web:
    request-cpu: 32ms
    log-first: ["web listens on :80"]
    log-every: 700ms..3s
    log: [GET / 200 8ms, GET /news 200 15ms]
  shop/web:2.0:
    exit-after: 10ms..30ms
    exit-code: 1
    log-last: ["2> fatal: DATABASE_URL is not set"]

services:
  web:
    image: shop/web:1.9
    replicas: 4
    ports: [8080:80]
    reserve: { cpus: 0.25, memory: 256MiB }
    update: { parallelism: 1, delay: 2s }
    load: 100
  worker:
    image: shop/worker:3.1
    replicas: 2
    reserve: { cpus: 0.25, memory: 256MiB }
