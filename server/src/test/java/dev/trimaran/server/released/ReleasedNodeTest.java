package dev.trimaran.server.released;

import static dev.trimaran.server.InProcessCluster.join;
import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.kv.machine.Alarm;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.server.RunningRoles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the node that {@link #main} wrote with release 0.8.0. A run of its event table has a
 * tombstone. Its key-value store has one alarm in a snapshot and another in the log.
 */
@Tag("slow")
class ReleasedNodeTest {

  private static final long QUOTA_BYTES = 1 << 20;

  @Test
  void keepsATombstoneAndTheCausesOfAlarms(@TempDir Path directory) throws IOException {
    Path data = ReleasedData.unpack("c0412c9-node.zip", directory).path("data");
    try (RunningRoles node = start(data);
        EventLog log = connect(node)) {
      assertThat(kv(node).reader().activeAlarms())
          .extracting(alarm -> alarm.member().getMemberID(), Alarm::cause)
          .containsExactlyInAnyOrder(tuple(1L, Alarm.CLIENT), tuple(2L, QUOTA_BYTES));

      Page page = log.read(Read.stream("gone").upToDate());
      assertThat(page.events()).isEmpty();
      assertThat(page.last()).isEqualTo(Page.ENDED);
      assertThat(append(log, "gone", -1)).isInstanceOf(AppendResult.Refused.class);
      assertThat(log.read(Read.stream("filler-0")).events()).hasSize(1);
    }
  }

  /**
   * Writes a data directory, and exits like a crashed server. With {@code -Xmx64m}, few streams
   * fill the table's buffer.
   */
  public static void main(String[] directory) throws IOException {
    Path data = Path.of(directory[0]);
    try (RunningRoles node = start(data);
        EventLog log = connect(node)) {
      append(log, "gone", 0);
      tombstone(node, "gone");
      for (int stream = 0; !hasRun(data); stream++) {
        append(log, "filler-" + stream, stream + 1);
      }
      raiseAlarm(node, 1, Alarm.CLIENT);
      join(store(node).takeSnapshot());
    }
    raiseAlarm(start(data), 2, QUOTA_BYTES);
    Runtime.getRuntime().halt(0);
  }

  /** The default compaction would clear the alarm that the quota has caused. */
  private static RunningRoles start(Path data) throws IOException {
    return startReady(
        single(
            data,
            "--roles=kv,events",
            "--initial-cluster=n1=127.0.0.1:2380",
            "--auto-compaction-retention=0"));
  }

  private static RaftNode store(RunningRoles node) {
    return requireNonNull(requireNonNull(node.host()).groups().node(1));
  }

  private static EventLog connect(RunningRoles node) {
    return RemoteEventLog.connect(requireNonNull(node.events()).address().toString());
  }

  private static AppendResult append(EventLog log, String stream, int id) {
    var event =
        new ProposedEvent(
            new UUID(0x4000, id), // Random IDs would enlarge the archive.
            "Opened",
            ContentType.JSON,
            "{}".getBytes(UTF_8),
            new byte[0],
            List.of());
    return log.append(Append.to(stream, ExpectedRevision.ANY, List.of(event)));
  }

  private static void tombstone(RunningRoles node, String stream) {
    var request = TombstoneReq.newBuilder();
    var options = request.getOptionsBuilder().setRevision(0);
    options.getStreamIdentifierBuilder().setStreamName(ByteString.copyFromUtf8(stream));
    var channel = ReleasedDataTest.channel(requireNonNull(node.events()).address().port());
    var _ = StreamsGrpc.newBlockingStub(channel).tombstone(request.build());
    channel.shutdownNow();
  }

  private static boolean hasRun(Path data) throws IOException {
    try (var files = Files.walk(data.resolve("events"))) {
      return files.anyMatch(file -> file.toString().endsWith(".run"));
    }
  }

  private static void raiseAlarm(RunningRoles node, long member, long cause) {
    var request =
        AlarmRequest.newBuilder()
            .setMemberID(member)
            .setAlarm(AlarmType.NOSPACE)
            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
            .build();
    join(store(node).propose(KvCommand.alarm(Alarm.withCause(request, cause))));
  }
}
