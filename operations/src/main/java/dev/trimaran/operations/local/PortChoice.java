package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.process.PortCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The TCP ports for a new local cluster. Each service uses its default ports if they are free for
 * all nodes. Otherwise, the ports of that service are increased in steps of 100 until they are
 * free.
 *
 * @param taken the default ports that are already in use
 */
public record PortChoice(
    int portBase, int cachePort, int eventsPort, int clusterPort, List<Integer> taken) {

  private static final int PORT_STEP = 100;

  /**
   * Chooses free ports at or above the default ports that {@code trimaran up} derives from {@code
   * portBase}.
   */
  public static PortChoice choose(int nodes, int portBase) {
    return choose(nodes, portBase, PortCheck::isFree);
  }

  static PortChoice choose(int nodes, int portBase, IntPredicate isFree) {
    Layout preferred = new LayoutRequest(nodes, null, portBase, null, null).create();
    var search = new Search(nodes, isFree, new HashSet<>(), new ArrayList<>());
    int base =
        search.firstFreeBasePort(
            portBase, port -> List.of(port, port + 1, Layout.dashboardPort(port)));
    return new PortChoice(
        base,
        search.firstFreeBasePort(preferred.cachePort(), List::of),
        search.firstFreeBasePort(preferred.eventsPort(), List::of),
        search.firstFreeBasePort(Layout.clusterPort(portBase), port -> List.of(port, port + 1)),
        List.copyOf(search.taken()));
  }

  private record Search(int nodes, IntPredicate isFree, Set<Integer> chosen, List<Integer> taken) {

    /**
     * Returns the first base port, starting at {@code preferred}, at which every node's ports are
     * free. The ports of each node are derived from the base port.
     */
    int firstFreeBasePort(int preferred, IntFunction<List<Integer>> portsOfFirstNode) {
      for (int candidate = preferred; candidate <= Layout.MAX_PORT; candidate += PORT_STEP) {
        List<Integer> ports =
            portsOfFirstNode.apply(candidate).stream()
                .flatMap(port ->
                    IntStream.range(0, nodes).mapToObj(node -> port + node * Layout.PORT_STRIDE))
                .toList();
        List<Integer> inUse = ports.stream().filter(port -> !isFree.test(port)).toList();
        if (candidate == preferred) {
          taken.addAll(inUse);
        }
        if (inUse.isEmpty() && Collections.disjoint(ports, chosen)) {
          chosen.addAll(ports);
          return candidate;
        }
      }
      throw TrimaranException.failed(
          "PORT_TAKEN",
          "no free ports were found from " + preferred + " upwards",
          "choose a lower --port-base");
    }
  }
}
