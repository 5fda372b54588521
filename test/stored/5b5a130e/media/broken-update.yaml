about: A healthy shop. After four seconds, web is updated to an image that does not exist.
history: 3h

machines:
  - { name: m, count: 3, role: manager }
  - { name: w, count: 2 }

images:
  shop/web:2.0: { missing: true }

services:
  web: { image: shop/web:1.9, replicas: 3, ports: [443:8443] }
  worker: { image: shop/worker:4.8, replicas: 4 }
  worker-db: { image: postgres:17 }
  zipkin: { image: openzipkin/zipkin:3, ports: [9411:9411] }

timeline:
  - { at: 4s, image: { web: shop/web:2.0 } }
