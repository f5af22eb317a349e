# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# A four-node trial chain on one machine (docs/operate/install.md). After `./dev package`, run:
#   docker compose -f packaging/compose.yaml up
# The chain funds publicly known accounts and has no access policy, so its ports are published only on loopback.
name: hanse

x-container: &container
  image: localhost/hanse:0.5.0
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  volumes: ["chain:/var/lib/hanse"]

x-node: &node
  <<: *container
  pull_policy: never  # The setup service builds the image.
  depends_on:
    setup: {condition: service_completed_successfully}
  stop_grace_period: 90s
  healthcheck:
    test: [CMD, curl, -fsS, "http://127.0.0.1:8600/readyz"]
    interval: 5s
    start_period: 60s

services:
  # Creates the chain on the first start, and gives each node the same ports and the other services' names.
  setup:
    <<: *container
    build: {context: ../build/packages, dockerfile: ../../packaging/Containerfile}
    pull_policy: build
    entrypoint: [sh, -ec]
    command:
      - |
        cd /var/lib/hanse
        [ ! -e chain ] || exit 0
        rm -rf new
        hanse chain new new --nodes 4 --fund-test-accounts --remote-clients open >/dev/null
        sed -i -e 's/^listen_host = .*/listen_host = 0.0.0.0/' \
          -e 's/^listen_port = .*/listen_port = 30300/' \
          -e 's/^native_port = .*/native_port = 20200/' \
          -e 's/^web3_port = .*/web3_port = 8545/' \
          -e 's/^console_port = .*/console_port = 8600/' \
          -e 's/^peers = .*/peers = node0:30300, node1:30300, node2:30300, node3:30300/' \
          -e 's/^allowed_hosts = .*/&, node0, node1, node2, node3/' \
          -e 's|^remote_clients = .*|&\nmonitoring_clients = 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16|' \
          -e '/^file = /d' new/node?/config.ini
        mv new chain
        echo "created a chain with four nodes"

  node0:
    <<: *node
    command: [node, run, --dir, /var/lib/hanse/chain/node0]
    ports: ["127.0.0.1:8545:8545", "127.0.0.1:20200:20200", "127.0.0.1:8600:8600"]
  node1:
    <<: *node
    command: [node, run, --dir, /var/lib/hanse/chain/node1]
    ports: ["127.0.0.1:8546:8545", "127.0.0.1:20201:20200", "127.0.0.1:8601:8600"]
  node2:
    <<: *node
    command: [node, run, --dir, /var/lib/hanse/chain/node2]
    ports: ["127.0.0.1:8547:8545", "127.0.0.1:20202:20200", "127.0.0.1:8602:8600"]
  node3:
    <<: *node
    command: [node, run, --dir, /var/lib/hanse/chain/node3]
    ports: ["127.0.0.1:8548:8545", "127.0.0.1:20203:20200", "127.0.0.1:8603:8600"]

volumes:
  chain:
