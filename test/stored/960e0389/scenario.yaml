about: A shop whose services share a password.
history: 2h
machines:
  - { name: m, count: 3, role: manager, labels: { zone: a } }
  - { name: w, count: 2, labels: { zone: b } }
secrets: [db-password]
services:
  api: { image: shop/api:1.9, replicas: 3, secrets: [db-password] }
  mailer: { image: shop/mailer:2, replicas: 2, secrets: [db-password] }
