about: Five blank machines, to make a swarm of them from its first command on.

machines:
  - { name: node, count: 5, role: none }

# Requests show which services answer while no manager can be asked.
timeline:
  - { at: 0s, load: { web: 50, mortal: 10 } }
