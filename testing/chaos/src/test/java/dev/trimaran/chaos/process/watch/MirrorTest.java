package dev.trimaran.chaos.process.watch;

import static dev.trimaran.raft.client.KvClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.watch.Mirror.Change;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorTest {

  private final Mirror mirror = new Mirror();

  @BeforeEach
  void list() {
    mirror.listed(10, List.of(stored("a", 9, 1), stored("b", 10, 1)));
  }

  @Test
  void acceptsACorrectWatchThatACompactionOvertakes() {
    receive(put("a", 11, 2), delete("a", 12), delete("b", 12));
    mirror.listed(12, List.of());
    mirror.received(WatchResponse.newBuilder().setCompactRevision(14).build());
    mirror.listed(20, List.of(stored("a", 13, 1)));
    receive(put("a", 21, 2));
    var acknowledged = List.of(new Change("a", 11), new Change("a", 13), new Change("a", 21));
    assertThat(mirror.violations(acknowledged)).isEmpty();
    assertThat(mirror.compactions()).isEqualTo(1);
  }

  @Test
  void findsAMissedPut() {
    receive(put("a", 12, 3));
    assertThat(mirror.violations(List.of(new Change("a", 11))))
        .anyMatch(text -> text.contains("does not follow"))
        .contains("a watch missed a at revision 11");
  }

  @Test
  void findsADeletionThatACompactionHasDropped() {
    receive(put("a", 12, 2));
    mirror.listed(12, List.of(stored("a", 12, 2)));
    assertOnlyViolation("do not yield the stored [b]");
  }

  @Test
  void findsARevisionThatIsSplit() {
    receive(delete("a", 11));
    receive(delete("b", 11));
    assertOnlyViolation("came after revision 11");
  }

  @Test
  void findsAProgressNotificationThatOvertakesAnEvent() {
    var header = ResponseHeader.newBuilder().setRevision(15);
    mirror.received(WatchResponse.newBuilder().setHeader(header).build());
    receive(put("a", 14, 2));
    assertOnlyViolation("came after revision 15");
  }

  @Test
  void findsAWatchCanceledAlthoughItsRevisionIsNotCompacted() {
    mirror.received(WatchResponse.newBuilder().setCompactRevision(11).build());
    assertOnlyViolation("ended for a compaction at 11");
  }

  private void assertOnlyViolation(String part) {
    assertThat(mirror.violations(List.of())).singleElement().asString().contains(part);
  }

  private void receive(Event... events) {
    mirror.received(WatchResponse.newBuilder().addAllEvents(List.of(events)).build());
  }

  private static Event put(String key, long revision, long version) {
    return Event.newBuilder().setKv(stored(key, revision, version)).build();
  }

  private static Event delete(String key, long revision) {
    return put(key, revision, 0).toBuilder().setType(Event.EventType.DELETE).build();
  }

  private static KeyValue stored(String key, long revision, long version) {
    return KeyValue.newBuilder()
        .setKey(bytes(key))
        .setModRevision(revision)
        .setVersion(version)
        .build();
  }
}
