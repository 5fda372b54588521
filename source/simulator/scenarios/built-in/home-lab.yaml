about: One manager and two workers at home. A proxy on the manager, a database with a volume, an image that only one node has, and no health checks.
failing-tags: true
history: 30h

machines:
  - { name: nuc, role: manager, cpus: 4, memory: 16GiB }
  - { name: mini1, cpus: 4, memory: 8GiB }
  - { name: mini2, cpus: 2, memory: 4GiB }

images:
  traefik: { cpu: 0.05, memory: 60MiB }
  postgres:
    cpu: 0.1
    memory: 210MiB
    log-first: [database system is ready to accept connections]
  requarks/wiki:
    cpu: 0.15
    memory: 180MiB
    log-first: ["HTTP Server on port: [ 3000 ]"]
    log-every: 5s..40s
    log: [GET /en/home 200, GET /en/recipes 200, POST /graphql 200]
  nginx: { cpu: 0.02, memory: 12MiB }
  prom/node-exporter: { cpu: 0.01, memory: 16MiB }
  recipes: { only-on: [mini2], cpu: 0.05, memory: 90MiB }

networks: [home]
secrets: [db-password]

services:
  proxy:
    image: traefik:3.4
    stack: home
    networks: [home]
    ports: [80, 443]
    constraints: [node.role == manager]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
  db:
    image: postgres:17
    stack: home
    networks: [home]
    secrets: [db-password]
    volumes: [home_db-data:/var/lib/postgresql/data]
  wiki:
    image: requarks/wiki:2.5
    stack: home
    networks: [home]
    secrets: [db-password]
  blog:
    image: nginx:1.27
    stack: home
    networks: [home]
    replicas: 2
  node-exporter:
    image: prom/node-exporter:v1.9.1
    stack: home
    mode: global

# The other nodes are paused for a moment, so that recipes starts on the node with its image.
timeline:
  - { at: -29h, pause: nuc }
  - { at: -29h, pause: mini1 }
  - { at: -29h, create: { recipes: { image: recipes:latest, stack: home, networks: [home] } } }
  - { at: -28h59m, activate: nuc }
  - { at: -28h59m, activate: mini1 }
