# The swarm of first-screen.tape: storefront is updated, and then a new version of mailer can't start.
# The database can run only on node4.
machines:
  - { name: node, count: 3, role: manager }
  - { name: node, count: 2 }
history: 26h

images:
  shop/storefront: { cpu: 0.9, memory: 700MiB, start: 500ms..1s, stop: 200ms }
  shop/checkout: { cpu: 0.7, memory: 500MiB }
  shop/mailer:1.0:
    start-error: 'OCI runtime create failed: runc create failed: unable to start container process: exec: "/app/start.sh": permission denied: unknown'
  postgres: { cpu: 1, memory: 3GiB }

services:
  storefront: { image: shop/storefront:2.7, replicas: 6, update: { parallelism: 1, delay: 1s, monitor: 1s }, load: 120 }
  checkout: { image: shop/checkout:4.1, replicas: 4, load: 15 }
  mailer: { image: shop/mailer:0.9, replicas: 2 }
  orders-db: { image: postgres:17, volumes: [orders:/var/lib/postgresql/data], constraints: [node.hostname == node4] }
  edge-proxy: { image: traefik:3.4, mode: global, ports: [80, 443] }

timeline:
  - { at: 2s, image: { storefront: shop/storefront:2.8 } }
  - { at: 34s, image: { mailer: shop/mailer:1.0 } }
