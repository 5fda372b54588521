about: A shop with a load, a full disk and a clock that is ahead.
history: 2h
machines:
  - { name: m, count: 3, role: manager, cpus: 2, memory: 4GiB, labels: { zone: a } }
  - { name: w1, disk: 40GiB, disk-used: 33GiB, images: [shop/api:1.6, shop/api:1.7, shop/api:1.8], labels: { zone: b } }
  - { name: w2, clock: 42s, labels: { zone: b } }
  - { name: spare, role: none }
images:
  shop/api: { cpu: 0.6, memory: 240MiB, size: 1.3GiB, shell: bash }
  shop/edge: { shell: none }
services:
  api:
    image: shop/api:1.9
    replicas: 4
    limit: { cpus: 1, memory: 256MiB }
    load: 80
  edge: { image: shop/edge:1, replicas: 2, ports: [8080:80] }
timeline:
  - { at: 5s, load: { api: 200 } }
