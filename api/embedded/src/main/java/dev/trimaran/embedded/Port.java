package dev.trimaran.embedded;

import dev.trimaran.client.config.Service;

/**
 * The ports of a member. They have the same distances from each other as in {@code trimaran up}.
 */
enum Port {
  KV("client.listen", 2379),
  PEER("peer.listen", 2380),
  EVENTS("events.listen", 2113),
  CACHE("cache.listen", 6379),
  CACHE_CLUSTER("cache.cluster-listen", 7001),
  CACHE_BUS("cache.bus-listen", 7002),
  DASHBOARD("dashboard.listen", 7070);

  final String setting;
  final int standard;

  Port(String setting, int standard) {
    this.setting = setting;
    this.standard = standard;
  }

  static Port of(Service service) {
    return switch (service) {
      case KV -> KV;
      case EVENTS -> EVENTS;
      case CACHE -> CACHE;
    };
  }
}
