about: Old images fill the disk of node4, and the clock of node5 is ahead. api is near its memory limit, and search reserves far more than it uses.
failing-tags: true
history: 2h

machines:
  - { name: node, count: 3, role: manager, cpus: 2, memory: 4GiB }
  - name: node4
    cpus: 2
    memory: 4GiB
    disk: 40GiB
    disk-used: 29GiB
    images: [shop/api:1.4, shop/api:1.5, shop/api:1.6, shop/api:1.7, shop/api:1.8]
  - { name: node5, cpus: 2, memory: 4GiB, clock: 42s }

images:
  shop/api: { cpu: 0.6, memory: 240MiB, size: 1.3GiB, shell: bash }
  shop/search: { cpu: 0.1, memory: 380MiB }
  shop/edge: { shell: none }

services:
  api:
    image: shop/api:1.9
    replicas: 5
    reserve: { cpus: 0.25, memory: 128MiB }
    limit: { cpus: 1, memory: 256MiB }
  search:
    image: shop/search:3
    replicas: 2
    reserve: { cpus: 1, memory: 3GiB }
  edge:
    image: shop/edge:1
    replicas: 2
    ports: [8080:80]

timeline:
  - { at: -30m, image: { api: shop/api:2.0 } }
