# The stack that runs when deploy.tape begins.
version: "3.8"
services:
  web:
    image: shop/web:3.1
    ports: ["80:3000"]
    deploy: { replicas: 3 }
  api:
    image: shop/api:1.9
    deploy:
      replicas: 6
      resources: { limits: { memory: 512M } }
      update_config: { parallelism: 2, order: start-first }
  db:
    image: postgres:17
    volumes: ["db:/var/lib/postgresql/data"]
    deploy:
      placement: { constraints: [node.labels.disk == ssd] }
  mailer:
    image: shop/mailer:0.9
    deploy: { replicas: 2 }
volumes:
  db: {}
