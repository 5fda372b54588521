about: A shop whose proxy has a port in host mode, and whose database has a volume.
history: 2h
machines:
  - { name: m, count: 3, role: manager, labels: { zone: a } }
  - { name: w, count: 2, labels: { zone: b } }
services:
  api: { image: shop/api:1.9, stack: shop, replicas: 3 }
  db: { image: postgres:17, stack: shop, replicas: 1, constraints: [node.role == worker], volumes: ["orders:/var/lib/postgresql/data"] }
