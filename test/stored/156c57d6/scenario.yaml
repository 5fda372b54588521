about: A shop with two services in one stack.
history: 2h
machines:
  - { name: m, count: 3, role: manager, labels: { zone: a } }
  - { name: w, count: 1, labels: { zone: b } }
services:
  api: { image: shop/api:1.9, stack: shop, replicas: 3 }
  web: { image: shop/web:3.1, stack: shop, replicas: 1 }
