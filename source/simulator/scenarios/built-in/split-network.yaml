about: All tasks run, but not all reach each other. Port 7946 is closed on node5, port 4789 on node6, and node4 is behind a tunnel with a small MTU. Try :check-network.
failing-tags: true

machines:
  - { name: node, count: 3, role: manager }
  - { name: node4, mtu: 1400 }
  - { name: node5, closed-ports: [7946] }
  - { name: node6, closed-ports: [4789] }

networks: [front, back]

services:
  proxy:
    image: shop/edge:1
    replicas: 2
    constraints: [node.role == manager]
    ports: [443]
    networks: [front]
  api:
    image: shop/api:2.0
    replicas: 6
    networks: [front, back]
  db:
    image: postgres:18
    constraints: [node.hostname == node4]
    networks: [back]
