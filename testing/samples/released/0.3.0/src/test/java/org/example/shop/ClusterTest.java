package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.linearizability.Checker;
import dev.trimaran.linearizability.Model;
import dev.trimaran.linearizability.Recorder;
import dev.trimaran.linearizability.Verdict;
import dev.trimaran.testcluster.EveryCallFails;
import dev.trimaran.testcluster.RequestFault;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testcluster.TrimaranNode;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The test cluster and the linearizability checker. */
class ClusterTest {

  @RegisterExtension
  static TrimaranCluster cluster =
      TrimaranCluster.builder().eventStore().timeout(Duration.ofMinutes(2)).build();

  /** Packing a parcel returns the number of parcels. */
  static class Parcels implements Model<Integer, String, Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Step<Integer, Integer> apply(Integer count, String parcel) {
      return new Step<>(count + 1, count + 1);
    }
  }

  private static EventStore connect() throws IOException {
    var config =
        RemoteConfig.ofConnectionString(cluster.kurrentConnectionString())
            .withTimeout(Duration.ofMinutes(2));
    return EventStore.over(RemoteEventLog.connect(config), OrdersTest.EVENTS);
  }

  private static int pack(EventStore store, String parcel) {
    return store.handle("order-1", OrdersTest.PACKING, parcel).state();
  }

  @Test
  void packingIsLinearizableAcrossALostReplyAndACrash() throws Exception {
    var recorder = new Recorder<String, Integer>();
    try (EventStore store = connect()) {
      RequestFault fault = cluster.onRequest("AppendEvents").key("order-1").loseReply();
      recorder.call("box", () -> pack(store, "box"));
      assertTrue(fault.hasFired());

      TrimaranNode node = cluster.eventStoreLeader().kill();
      assertFalse(node.isRunning());
      node.resume();
      cluster.awaitRecovery();
      recorder.call("bag", () -> pack(store, "bag"));
    }
    Checker.of(new Parcels()).assertLinearizable(recorder.history());
  }

  @EveryCallFails(commands = "AppendEvents")
  void aParcelIsPackedOnce() throws Exception {
    try (EventStore store = connect()) {
      pack(store, "box");
      assertEquals(1, cluster.withoutFaults(() -> store.read("order-1")).size());
    }
  }

  @Test
  void theCheckerFindsALostUpdate() {
    var recorder = new Recorder<String, Integer>();
    var first = recorder.invoke("ann", "box");
    recorder.invoke("bob", "bag").ok(1);
    first.ok(1);
    assertInstanceOf(Verdict.Violation.class, Checker.of(new Parcels()).check(recorder.history()));
  }
}
