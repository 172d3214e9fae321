package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.client.persistent.UpdateReq;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

/** The stored state of groups is temporarily unreadable, as during an index rebuild. */
final class UnreadableGroupsTest extends GroupsCase {

  private void readable(boolean readable) {
    groups.node.unreadable = stream -> !readable && stream.endsWith("-checkpoint");
  }

  private void assertNotReady() {
    var failure = catchThrowableOfType(StatusRuntimeException.class, () -> groups.info("s"));
    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void aNewGroupStartsOnceItBecomesReadable() {
    groups.append("s", 1);
    readable(false);
    groups.create("s", GroupClients.settings());
    assertNotReady();
    readable(true);
    assertThat(groups.connect("s", 1).numbers(1)).containsExactly(0L);
  }

  @Test
  void anUpdatedGroupUsesItsNewSettingsOnceItBecomesReadable() {
    groups.create("s", GroupClients.settings());
    readable(false);
    groups.update(
        "s",
        UpdateReq.Settings.newBuilder()
            .setMaxRetryCount(7)
            .setMinCheckpointCount(1)
            .setMaxCheckpointCount(100)
            .setLiveBufferSize(500)
            .setReadBatchSize(20)
            .setHistoryBufferSize(500)
            .setMessageTimeoutMs(60_000)
            .setCheckpointAfterMs(50));
    assertNotReady();
    readable(true);
    assertThat(groups.info("s").getMaxRetryCount()).isEqualTo(7);
  }

  @Test
  void aGroupThatCannotBeReadCanBeDeleted() {
    readable(false);
    groups.create("s", GroupClients.settings());
    groups.delete("s");
    readable(true);
    groups.create("s", GroupClients.settings());
    assertThat(groups.info("s").getConnectionsCount()).isZero();
  }
}
