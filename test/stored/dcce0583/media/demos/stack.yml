# The stack that deploy.tape deploys: a new api with more memory, a cache, and no mailer.
version: "3.8"
services:
  web:
    image: shop/web:3.1
    ports: ["80:3000"]
    deploy: { replicas: 3 }
  api:
    image: shop/api:2.0
    deploy:
      replicas: 6
      resources: { limits: { memory: 1G } }
      update_config: { parallelism: 2, order: start-first }
  db:
    image: postgres:17
    volumes: ["db:/var/lib/postgresql/data"]
    deploy:
      placement: { constraints: [node.labels.disk == ssd] }
  cache:
    image: redis:8
    deploy:
      replicas: 2
      placement: { constraints: [node.role == worker, node.labels.disk != ssd] }
volumes:
  db: {}
