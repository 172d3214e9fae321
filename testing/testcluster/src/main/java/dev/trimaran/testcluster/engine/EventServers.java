package dev.trimaran.testcluster.engine;

import dev.trimaran.server.host.RaftHost;
import java.util.List;
import java.util.Objects;

/** The servers of the event store. */
final class EventServers extends StoreServers {

  EventServers(Layout layout, List<Node> nodes, GrpcFaults faults) {
    super(layout, nodes, faults, RaftHost::eventGroup);
  }

  /** Events cannot be removed from {@code $all}, so a store with any event is replaced. */
  @Override
  void clear(Deadline deadline) {
    if (Objects.requireNonNull(leader(deadline).roles().events()).parts().heads().streamCount()
        > 0) {
      restartEmpty(deadline);
    }
  }
}
