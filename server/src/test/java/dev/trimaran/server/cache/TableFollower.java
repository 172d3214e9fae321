package dev.trimaran.server.cache;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.node.cluster.TableGroup;
import dev.trimaran.server.host.RaftHost;
import java.io.IOException;
import java.util.function.Consumer;

/** Reads the cache's table without starting a cache. */
public final class TableFollower {

  private TableFollower() {}

  /** Starts only the Raft group of the cache's ownership table. The host closes the group. */
  public static void followTable(RaftHost host, Consumer<OwnershipTable> tables)
      throws IOException {
    new RaftTable(host, ClusterRules.DEFAULT)
        .listen(
            new TableGroup.Listener() {
              @Override
              public void changed(OwnershipTable table) {
                tables.accept(table);
              }

              @Override
              public void leads(boolean is) {}
            });
  }
}
