about: A shop whose proxy has a certificate, and whose database has a volume.
history: 2h
machines:
  - { name: m, count: 3, role: manager, labels: { zone: a } }
  - { name: w, count: 2, labels: { zone: b } }
secrets: [cert, key]
services:
  edge: { image: traefik:3.4, replicas: 2, secrets: [cert, key] }
  api: { image: shop/api:1.9, stack: shop, replicas: 3, secrets: [cert, key] }
  db: { image: postgres:17, stack: shop, replicas: 1, volumes: ["orders:/var/lib/postgresql/data"] }
