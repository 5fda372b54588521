# The swarm of deploy.tape: three managers and three workers, without services.
machines:
  - { name: m1, role: manager }
  - { name: m2, role: manager }
  - { name: m3, role: manager }
  - { name: w1, labels: { disk: ssd } }
  - { name: w2 }
  - { name: w3 }
history: 26h
