about: One machine without a swarm. The exercise is to run many replicas on it, and to update them without downtime.
failing-tags: true

machines:
  - { name: server-01, role: none, cpus: 8, memory: 16GiB }

# Many containers at once take longer to create. A single task needs 80% of a CPU for all requests.
images:
  api: { create: 3s..6s, request-cpu: 0.8ms }

# Requests for the two services of the exercise: 300,000 in five minutes.
timeline:
  - { at: 0s, load: { api: 1000, swarm_api: 1000 } }
