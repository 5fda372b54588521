# Rules for the engines of nodes, and the columns and keys that came with them.
nodes:
  db1: ssh://admin@db1:2222
  edge-*: tcp://{address}:2376
  vault-*: off
  "*": ssh://ops@{hostname}.example.com
columns:
  nodes: [hostname, status, avail, manager, rsvd, cpu, mem]
  tasks: [name, node, current, cpu, mem, error]
keys:
  shell: [x, f2]
  copy-shell: Y
  revert-deploy: []
  create-service: f7
  init: f8
  join: "="
  leave-swarm: V
