package dev.trimaran.events.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.client.archive.ArchivedEntry;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupReader;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.EntrySource;
import dev.trimaran.raft.node.LogReader;
import dev.trimaran.raft.node.LogRewriter;
import dev.trimaran.testsupport.Await;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a log while it is scavenged, and restores the backup on a new node. */
@Tag("slow")
class BackupServiceTest {

  private static final ExpectedRevision ANY = new ExpectedRevision.Any();
  private static final int EVENT_BYTES = 500_000;

  @TempDir private Path directory = Path.of("");

  private static EventCommand append(int number) {
    ProposedEvent event =
        new ProposedEvent(
            new EventId(5, number),
            "written",
            ContentType.BINARY,
            new byte[EVENT_BYTES],
            new byte[] {(byte) number},
            List.of());
    var stream = new StreamAppend("s-" + number % 3, ANY, List.of(event));
    return new EventCommand.Append(1000 + number, List.of(stream), null);
  }

  private static void write(EventNode node, int from, int count) {
    for (int i = from; i < from + count; i++) {
      assertThat(node.writer().write(append(i)).join()).isInstanceOf(CommandResult.Written.class);
    }
  }

  private long backUp(ApiFixture store, Path to) throws IOException {
    try (BackupWriter writer = Backup.open(to).write(3 << 20)) {
      return new BackupTransfer(writer, (lastIndex, goalIndex) -> {})
          .run(BackupGrpc.newBlockingStub(store.channel)::read);
    }
  }

  /** Describes all events, with a hash in place of their data. */
  private static List<String> all(EventNode node) throws IOException {
    return node.reader().readAll(0, Direction.FORWARDS, 1000, Integer.MAX_VALUE).events().stream()
        .map(BackupServiceTest::describe)
        .toList();
  }

  private static String describe(RecordedEvent event) {
    return String.format(
        Locale.ROOT,
        "%d %d@%s %d %s %s %d %d",
        event.position(),
        event.revision(),
        event.stream(),
        event.created(),
        event.type(),
        event.event().id(),
        Arrays.hashCode(event.event().data()),
        Arrays.hashCode(event.event().metadata()));
  }

  private static EntrySource entries(BackupReader reader) {
    return () -> {
      List<Entry> page = new ArrayList<>();
      for (ArchivedEntry next = reader.next(); next != null; next = reader.next()) {
        page.add(
            new Entry(next.index(), next.term(), EntryKind.values()[next.kind()], next.data()));
        if (page.size() == 5) {
          break;
        }
      }
      return page;
    };
  }

  /** Removes the payload of every second event from the oldest segment. */
  private static void scavenge(EventNode node) throws IOException {
    LogRewriter rewriter = node.raft().rewriter();
    LogRewriter.FullSegment oldest = rewriter.segments().getFirst();
    rewriter.rewrite(
        oldest.number(),
        entry -> {
          ByteBuffer command = LogReader.command(entry);
          try {
            return entry.index() % 2 == 0
                ? LogRewriter.withCommand(
                    entry,
                    CommandCodec.encode(
                        CommandCodec.decode(command), CommandCodec.version(command), _ -> true))
                : entry;
          } catch (dev.trimaran.base.codec.DecodeException e) {
            throw new AssertionError(e);
          }
        });
    node.index().evictRecent(oldest.lastIndex());
  }

  @Test
  void aScavengedLogIsBackedUpInPartsAndRestored() throws Exception {
    Path before = directory.resolve("before");
    Path after = directory.resolve("after");
    try (ApiFixture store = new ApiFixture(directory.resolve("old"))) {
      write(store.node(), 0, 20);
      assertThat(backUp(store, before)).isEqualTo(20);
      scavenge(store.node());
      write(store.node(), 20, 5);
      assertThat(backUp(store, before)).as("goes on after a scavenge").isEqualTo(25);
      assertThat(backUp(store, after)).isEqualTo(25);
      assertThat(Backup.open(after).bytes()).isLessThan(Backup.open(before).bytes() * 9 / 10);
      List<String> expected = all(store.node());
      assertThat(expected).hasSizeBetween(12, 24);
      compare(after, expected);
    }
  }

  /** Restores a backup into a new data directory, and returns the position of the next event. */
  private static long restore(Path backup, Path home) throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    NodeId id = new NodeId(1);
    try (RealWorld real = RealWorld.open(new RealWorldConfig(id, 9, home, any, Map.of()));
        BackupReader reader = Backup.open(backup).read()) {
      return EventNode.importLog(real.world(), ApiFixture.config(), entries(reader)).join();
    }
  }

  private void compare(Path backup, List<String> expected) throws IOException {
    Path home = directory.resolve("new");
    assertThat(restore(backup, home)).isEqualTo(25);
    try (ApiFixture restored = new ApiFixture(home)) {
      EventNode node = restored.node();
      node.raft().readIndex().join();
      assertThat(all(node)).isEqualTo(expected);
      CommandResult again = node.writer().write(append(24)).join();
      assertThat(((CommandResult.Written) again).repeated()).as("ids are remembered").isTrue();
      write(node, 25, 1);
      assertThat(node.reader().state("s-1").revision()).isEqualTo(8);
      assertThat(node.reader().nextPosition()).isEqualTo(26);
    }
  }

  /** Returns the visible events of a stream and of its metadata stream. */
  private static List<String> stream(EventNode node) throws IOException {
    List<String> received = new ArrayList<>();
    for (String stream : List.of("s-0", "$$s-0")) {
      node
          .reader()
          .readStream(stream, 0, Direction.FORWARDS, 100, Integer.MAX_VALUE)
          .events()
          .stream()
          .map(BackupServiceTest::describe)
          .forEach(received::add);
    }
    return received;
  }

  private static void metadata(EventNode node, int number, String json) {
    ProposedEvent event =
        new ProposedEvent(
            new EventId(6, number),
            "$metadata",
            ContentType.JSON,
            json.getBytes(UTF_8),
            new byte[0],
            List.of());
    var stream = new StreamAppend("$$s-0", ANY, List.of(event));
    assertThat(node.writer().write(new EventCommand.Append(1, List.of(stream), null)).join())
        .isInstanceOf(CommandResult.Written.class);
  }

  /** Removes all but the last event of a stream, and the ACL in its metadata. */
  private static void truncateAndScavenge(EventNode node) {
    metadata(node, 2, "{\"$acl\":{\"$r\":\"ann\"},\"$maxCount\":1}");
    String id = node.scavenging().start().id();
    Await.that("the scavenge completes")
        .until(
            node.scavenging()::status,
            status -> status.id().equals(id) && status.state() == ScavengeStatus.State.COMPLETED);
  }

  @Test
  void aBackupStaysConsistentDuringAScavenge() throws Exception {
    Path backup = directory.resolve("backup");
    Path home = directory.resolve("new");
    List<String> expected;
    try (ApiFixture store = new ApiFixture(directory.resolve("old"))) {
      EventNode node = store.node();
      write(node, 0, 20);
      metadata(node, 1, "{\"$acl\":{\"$r\":\"ann\"}}");
      write(node, 20, 20);
      AtomicBoolean scavenged = new AtomicBoolean();
      try (BackupWriter writer = Backup.open(backup).write(3 << 20)) {
        BackupTransfer transfer =
            new BackupTransfer(
                writer,
                (lastIndex, goalIndex) -> {
                  if (!scavenged.getAndSet(true)) {
                    truncateAndScavenge(node);
                  }
                });
        transfer.run(BackupGrpc.newBlockingStub(store.channel)::read);
      }
      expected = stream(node);
      assertThat(expected).as("an event, and the metadata").hasSize(2);
    }
    assertThat(restore(backup, home)).isGreaterThan(41);
    try (ApiFixture restored = new ApiFixture(home)) {
      restored.node().raft().readIndex().join();
      assertThat(stream(restored.node())).isEqualTo(expected);
    }
  }

  @Test
  void aConsumerGroupResumesInARestoredStore() throws Exception {
    Path backup = directory.resolve("backup");
    Path home = directory.resolve("new");
    try (GroupClients groups = new GroupClients(directory.resolve("old"))) {
      groups.append("s", 4);
      groups.create("s", GroupClients.settings().setMaxRetryCount(7));
      GroupClients.Consumer consumer = groups.connect("s", 10);
      consumer.ack(consumer.next());
      consumer.ack(consumer.next());
      groups.until("s", info -> info.getLastCheckpointedEventPosition().equals("1"));
      backUp(groups.node, backup);
    }
    restore(backup, home);
    try (GroupClients groups = new GroupClients(home)) {
      groups.node.node().raft().readIndex().join();
      assertThat(groups.connect("s", 10).numbers(2)).containsExactly(2L, 3L);
      assertThat(groups.info("s").getMaxRetryCount()).isEqualTo(7);
    }
  }

  @Test
  void rejectsAnIncrementalBackupFromADifferentStore() throws Exception {
    Path backup = directory.resolve("backup");
    try (ApiFixture store = new ApiFixture(directory.resolve("first"))) {
      assertThat(backUp(store, backup)).as("nothing to back up").isZero();
      write(store.node(), 0, 3);
      assertThat(backUp(store, backup)).isEqualTo(3);
    }
    try (ApiFixture store = new ApiFixture(directory.resolve("second"))) {
      write(store.node(), 0, 4);
      assertThatThrownBy(() -> backUp(store, backup))
          .isInstanceOf(StatusRuntimeException.class)
          .hasMessageContaining("the backup belongs to another event store");
    }
    assertThat(Backup.open(backup).nextPosition()).isEqualTo(3);
  }
}
