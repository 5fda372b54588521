about: A shop in which one worker loses its name server, and whose updates are watched for a minute.
engine: 29.7.2
history: 2h
machines:
  - { name: m, count: 1, role: manager }
  - { name: w, count: 2 }
services:
  web: { image: shop/web:3.1, replicas: 3, update: { parallelism: 0, monitor: 60s } }
  feed: { image: shop/feed:1, constraints: [node.role == worker] }
timeline:
  - { at: 1s, break-dns: w2 }
