package dev.trimaran.chaos.process.cluster;

import java.io.IOException;
import java.util.List;

/**
 * The name and the loopback ports of a node, for all three roles.
 *
 * @param cache the cache's port for ordinary Redis clients
 * @param cacheCluster the cache's port for Redis Cluster clients
 * @param bus the port of the cache's cluster bus
 */
record Ports(int number, Member member, int cache, int cacheCluster, int bus) {

  static Ports pick(int number) throws IOException {
    List<Integer> free = FreePorts.pick(6);
    var member = new Member("n" + number, free.get(0), free.get(1), free.get(2));
    return new Ports(number, member, free.get(3), free.get(4), free.get(5));
  }
}
