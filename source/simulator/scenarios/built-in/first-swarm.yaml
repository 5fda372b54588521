about: Three machines without a swarm. The exercise is to create a swarm and to run a service on it.
failing-tags: true

machines:
  - { name: manager1, role: none, address: 192.168.99.100 }
  - { name: worker1, role: none, address: 192.168.99.101 }
  - { name: worker2, role: none, address: 192.168.99.102 }
