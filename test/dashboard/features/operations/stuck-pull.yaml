engine: 29.7.2
machines:
  - { name: m1, role: manager, availability: pause }
  - { name: w, count: 2 }
  - { name: spare, availability: pause }
services:
  shop_api: { image: "api:1", replicas: 2, stack: shop }
  shop_web: { image: "web:1", replicas: 2, stack: shop, max-per-node: 1 }
timeline:
  - { at: 0s, break-dns: spare }
  - { at: 0s, activate: spare }
  - { at: 5m, fix-dns: spare }
