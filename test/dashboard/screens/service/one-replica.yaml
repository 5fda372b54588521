about: Two services with one replica and a load. They differ in the order of their updates.
history: 1m

machines:
  - { name: node1, role: manager }

images:
  api: { healthy-after: 4s }

services:
  stop-first: { image: api:1, health: { interval: 2s }, load: 100 }
  start-first: { image: api:1, health: { interval: 2s }, load: 100, update: { order: start-first } }
