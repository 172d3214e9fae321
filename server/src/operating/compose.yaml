# Three nodes that each run the key-value store, the event store and the cache, for development on
# one machine. The image comes from `trimaran package --image` and `docker load`.
#
#   docker compose up --wait
#
# Nothing here has TLS or a password, so ports are published on the host's loopback address only.
# docs/operations/containers.md lists the variables that enable TLS and authentication.
name: trimaran

x-node: &node
  image: ${TRIMARAN_IMAGE:-trimaran:0.9.0}
  restart: unless-stopped
  mem_limit: 1536m
  # Before it exits, a node transfers leadership, hands over its keys and saves the cache.
  stop_grace_period: 60s
  healthcheck:
    # The image has no curl. A node is ready only when a majority is running, so do not make
    # one node wait for another with depends_on.
    test: [CMD, trimaran, server, --health-check, "http://127.0.0.1:9090/readyz"]
    interval: 10s
    timeout: 10s
    retries: 3
    start_period: 5m

x-settings: &settings
  TRIMARAN_ROLES: kv,events,cache
  TRIMARAN_DATA_DIR: /data/trimaran
  TRIMARAN_INSECURE_BIND: "true"
  TRIMARAN_INITIAL_CLUSTER: n1=n1:2380,n2=n2:2380,n3=n3:2380
  TRIMARAN_INITIAL_CLUSTER_STATE: ${TRIMARAN_INITIAL_CLUSTER_STATE:-new}
  TRIMARAN_LISTEN_PEER: 0.0.0.0:2380
  TRIMARAN_LISTEN_CLIENT: 0.0.0.0:2379
  TRIMARAN_LISTEN_METRICS: 0.0.0.0:9090
  TRIMARAN_EVENTS_LISTEN: 0.0.0.0:2113
  TRIMARAN_CACHE_LISTEN: 0.0.0.0:6379
  TRIMARAN_CACHE_CLUSTER_LISTEN: 0.0.0.0:7001
  TRIMARAN_CACHE_SHARDS: "1"
  TRIMARAN_CACHE_CLUSTER_SECRET: ${TRIMARAN_CACHE_CLUSTER_SECRET:-for-development-only}

# The advertised addresses suit clients on the host. For clients in other containers of this
# project, advertise n1:2379, n1:2113, n1:6379 and n1:7001, and likewise for n2 and n3.
services:
  n1:
    <<: *node
    environment:
      <<: *settings
      TRIMARAN_NAME: n1
      TRIMARAN_ADVERTISE_CLIENT: 127.0.0.1:2379
      TRIMARAN_EVENTS_ADVERTISE: 127.0.0.1:2113
      TRIMARAN_CACHE_ADVERTISE: 127.0.0.1:6379
      TRIMARAN_CACHE_CLUSTER_ADVERTISE: 127.0.0.1:7001
      TRIMARAN_CACHE_BUS_ADVERTISE: n1:17001
    ports: ["127.0.0.1:2379:2379", "127.0.0.1:2113:2113", "127.0.0.1:6379:6379", "127.0.0.1:7001:7001"]
    volumes: ["n1:/data"]
  n2:
    <<: *node
    environment:
      <<: *settings
      TRIMARAN_NAME: n2
      TRIMARAN_ADVERTISE_CLIENT: 127.0.0.1:2389
      TRIMARAN_EVENTS_ADVERTISE: 127.0.0.1:2123
      TRIMARAN_CACHE_ADVERTISE: 127.0.0.1:6389
      TRIMARAN_CACHE_CLUSTER_ADVERTISE: 127.0.0.1:7011
      TRIMARAN_CACHE_BUS_ADVERTISE: n2:17001
    ports: ["127.0.0.1:2389:2379", "127.0.0.1:2123:2113", "127.0.0.1:6389:6379", "127.0.0.1:7011:7001"]
    volumes: ["n2:/data"]
  n3:
    <<: *node
    environment:
      <<: *settings
      TRIMARAN_NAME: n3
      TRIMARAN_ADVERTISE_CLIENT: 127.0.0.1:2399
      TRIMARAN_EVENTS_ADVERTISE: 127.0.0.1:2133
      TRIMARAN_CACHE_ADVERTISE: 127.0.0.1:6399
      TRIMARAN_CACHE_CLUSTER_ADVERTISE: 127.0.0.1:7021
      TRIMARAN_CACHE_BUS_ADVERTISE: n3:17001
    ports: ["127.0.0.1:2399:2379", "127.0.0.1:2133:2113", "127.0.0.1:6399:6379", "127.0.0.1:7021:7001"]
    volumes: ["n3:/data"]

volumes:
  n1:
  n2:
  n3:
