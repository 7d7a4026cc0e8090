# franz-go's kfake. The program is docs/examples/kfake; see docs/more/other-brokers.md.
name: kfake
ids: {from: 0}
one-process: true
ports: {kafka: client}
command:
  - ${env.KFAKE:-kfake}
  - "-listen=${peers: $address:$kafka}"
  - "-advertise=${peers: $client.host:$client.port}"
  - -data=${data}
  - -as=${property.as:-}
  - -lose=${property.lose:-false}
faults: [links, kill, stop, pause, wipe, disk-full, rolling-restart]
