about: One manager and two workers. Three replicas crash a few seconds after each start, and nobody fixes them.
history: 1h

machines:
  - { name: node1, role: manager }
  - { name: node2 }
  - { name: node3 }

images:
  shop/importer:2.0:
    exit-after: 2s..6s
    exit-code: 1
    log-last: ['2> error: column "sku" of relation "products" does not exist']

services:
  importer:
    image: shop/importer:1.9
    replicas: 3
    update: { parallelism: 0, on-failure: continue }
  web:
    image: nginx:1.29
    replicas: 4
    ports: [8080:80]

timeline:
  - { at: 4s, image: { importer: shop/importer:2.0 } }
