package dev.trimaran.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.events.Account.Open;
import dev.trimaran.server.events.Account.Transfer;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests aggregate snapshots and process managers on a cluster while two nodes stop in turn. */
@Tag("slow")
class BankOnServersTest {

  private static final int TRANSFERS = 18;

  @TempDir Path directory;

  private static EventStore store(InProcessCluster servers) {
    return EventStore.over(
            RemoteEventLog.connect(servers.addresses(Port.EVENTS)),
            JsonEvents.of(Account.Event.class))
        .keeping(Snapshots.of(Account.class, SnapshotPolicy.everyEvents(10)));
  }

  /** A command with an ID is idempotent, so it can be retried until its outcome is known. */
  private static void transfer(EventStore store, String id, String to) {
    UUID command = UUID.nameUUIDFromBytes(id.getBytes(UTF_8));
    for (int attempt = 1; ; attempt++) {
      try {
        store.handle("account-a", Account.RULES, new Transfer(id, "account-a", to, 1), command);
        return;
      } catch (EventLogException e) {
        assertThat(attempt).as("attempts, the last of which failed: %s", e).isLessThan(100);
      }
    }
  }

  @Test
  void transfersPreserveTheTotalBalanceWhileNodesRestart() throws Exception {
    try (InProcessCluster servers =
            new InProcessCluster(directory, 3, "--roles=events").startAll();
        EventStore store = store(servers);
        EventStore elsewhere = store(servers)) {
      store.handle("account-a", Account.RULES, new Open(100));
      store.handle("account-b", Account.RULES, new Open(0));

      try (var one = store.worker(Account.TRANSFERS).start();
          var other = elsewhere.worker(Account.TRANSFERS).start()) {
        for (int i = 0; i < TRANSFERS; i++) {
          if (i % 9 == 5) {
            servers.stop(i / 9 + 1);
            servers.start(i / 9 + 1);
          }
          transfer(store, "t" + i, i % 3 == 0 ? "account-nobody" : "account-b");
        }
        Await.asserted(
            () -> assertThat(isSettled(store)).as("all transfers are complete").isTrue());
        assertThat(one.stuck()).isEmpty();
        assertThat(other.stuck()).isEmpty();
      }
      assertThat(store.state("account-a", Account.RULES)).isEqualTo(new Account(true, 88));
      assertThat(store.state("account-b", Account.RULES)).isEqualTo(new Account(true, 12));
    }
  }

  private static boolean isSettled(EventStore store) {
    long sender = store.state("account-a", Account.RULES).balance();
    long recipient = store.state("account-b", Account.RULES).balance();
    return sender + recipient == 100 && recipient == TRANSFERS * 2 / 3;
  }
}
