# Auberge in containers on one Linux machine, from the root of the repository, after `cargo build --release`:
#
#   docker compose --file nodes/deploy/compose.yaml --profile server up --build     # one server: http://127.0.0.1:8080
#   docker compose --file nodes/deploy/compose.yaml --profile cluster up --build    # three nodes: http://127.0.0.1:8181
#
# All containers use the network of the machine and listen on loopback, where the sandbox bank is. README.md says what to change
# for guests on other machines.

name: auberge

x-auberge: &auberge
  image: auberge
  build:
    context: ../../target/release
    dockerfile: ../../nodes/deploy/Dockerfile
  network_mode: host
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A node transfers its leaderships and finishes requests before it stops.
  stop_grace_period: 60s
  restart: unless-stopped

x-node: &node
  <<: *auberge
  profiles: [cluster]
  # All nodes have the same settings, which end with those that the bank has printed. The name of the node is the command.
  entrypoint:
    - /bin/sh
    - -ec
    - cat /etc/auberge/cluster.toml /run/bank/settings.toml > /tmp/settings.toml;
      exec auberge node --config /tmp/settings.toml --name "$$1"
    - sh
  depends_on:
    authority: {condition: service_completed_successfully}
    bank: {condition: service_healthy}

services:
  server:
    <<: *auberge
    profiles: [server]
    volumes: ["server:/var/lib/auberge"]

  # Creates the certificates of the three nodes, once. For nodes on several machines, keep the authority off them.
  authority:
    <<: *auberge
    profiles: [cluster]
    restart: "no"
    entrypoint: [/bin/sh, -ec]
    command:
      - |
        [ -e ca.pem ] || auberge cert init --dir . --cluster inn
        for node in n1 n2 n3; do
          [ -e $$node ] || auberge cert node $$node --dir . --address 127.0.0.1
        done
    healthcheck: {disable: true}
    volumes: ["authority:/var/lib/auberge"]

  # The sandbox bank, which the nodes share.
  bank:
    <<: *auberge
    profiles: [cluster]
    entrypoint: [/bin/sh, -ec]
    command: ["exec auberge bank --data . --address 127.0.0.1:8180 --url http://127.0.0.1:8181 > settings.toml"]
    healthcheck:
      test: [CMD, grep, --quiet, webhook_secret, /var/lib/auberge/settings.toml]
      interval: 2s
    volumes: ["bank:/var/lib/auberge"]

  n1:
    <<: *node
    command: [n1]
    environment: {AUBERGE_URL: "http://127.0.0.1:8181"}
    volumes:
      - ./compose/cluster.toml:/etc/auberge/cluster.toml:ro
      - bank:/run/bank:ro
      - n1:/var/lib/auberge
      - {type: volume, source: authority, target: /run/node, read_only: true, volume: {subpath: n1}}

  n2:
    <<: *node
    command: [n2]
    environment: {AUBERGE_URL: "http://127.0.0.1:8182"}
    volumes:
      - ./compose/cluster.toml:/etc/auberge/cluster.toml:ro
      - bank:/run/bank:ro
      - n2:/var/lib/auberge
      - {type: volume, source: authority, target: /run/node, read_only: true, volume: {subpath: n2}}

  n3:
    <<: *node
    command: [n3]
    environment: {AUBERGE_URL: "http://127.0.0.1:8183"}
    volumes:
      - ./compose/cluster.toml:/etc/auberge/cluster.toml:ro
      - bank:/run/bank:ro
      - n3:/var/lib/auberge
      - {type: volume, source: authority, target: /run/node, read_only: true, volume: {subpath: n3}}

  # Initialises the cluster, once. Tries again until n1 answers, and ends at once when the cluster serves already.
  init:
    <<: *auberge
    profiles: [cluster]
    restart: on-failure
    entrypoint: [/bin/sh, -ec]
    command: ["auberge health --ready || auberge cluster init --data . --demo"]
    environment: {AUBERGE_URL: "http://127.0.0.1:8181"}
    healthcheck: {disable: true}
    volumes: ["n1:/var/lib/auberge"]
    depends_on: [n1, n2, n3]

volumes:
  server:
  authority:
  bank:
  n1:
  n2:
  n3:
