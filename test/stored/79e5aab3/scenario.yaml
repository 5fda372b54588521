about: A shop whose database is tied to w1, and whose queue has two replicas with one volume name.
history: 2h
machines:
  - { name: m, count: 3, role: manager, labels: { zone: a } }
  - { name: w, count: 2, labels: { zone: b } }
services:
  api: { image: shop/api:1.9, stack: shop, replicas: 3 }
  web: { image: shop/web:3.1, stack: shop, replicas: 2 }
  db: { image: postgres:17, constraints: [node.hostname == w1], volumes: ["orders:/var/lib/postgresql/data"] }
  queue: { image: shop/queue:2, replicas: 2, constraints: [node.role == worker], volumes: ["queue:/data"] }
