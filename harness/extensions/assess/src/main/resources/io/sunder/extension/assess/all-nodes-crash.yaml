name: all-nodes-crash
about: The processes of all nodes are killed, but their machines keep running.
time-limit: 2m
after-last-heal: 5s
faults:
  - {id: crash, at: 4s, kill: [101, 1, 2, 3], restart-after: 12s}
