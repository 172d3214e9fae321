package dev.trimaran.server.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients that keep running while a backup is restored and new events reuse positions. */
@Tag("slow")
class LostEventsTest {

  private static final Read ALL = Read.matching(EventQuery.ALL);

  @TempDir private Path directory = Path.of("");
  private final List<EventLog> clients = new ArrayList<>();
  private InProcessCluster server;

  @BeforeEach
  void configure() {
    server = new InProcessCluster(directory, 1, "--roles=events");
  }

  @AfterEach
  void stop() {
    clients.forEach(EventLog::close);
    server.close();
  }

  /** Intercepts the reads of one client. */
  private static final class Reads implements ClientInterceptor {
    volatile List<Long> sentPositions = List.of();
    private volatile Runnable beforeResponse = () -> {};

    /** Starts a read, and returns an action that lets the client process its response. */
    Runnable delay(EventLog log) {
      var arrived = new CompletableFuture<Boolean>();
      var released = new CompletableFuture<Boolean>();
      beforeResponse =
          () -> {
            arrived.complete(true);
            released.join();
          };
      CompletableFuture<Page> page =
          CompletableFuture.supplyAsync(() -> log.read(ALL), Thread::startVirtualThread);
      CompletableFuture.anyOf(arrived, page).join();
      beforeResponse = () -> {};
      return () -> {
        released.complete(true);
        page.join();
      };
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
          super.start(
              new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onMessage(R response) {
                  beforeResponse.run();
                  super.onMessage(response);
                }
              },
              headers);
        }

        @Override
        public void sendMessage(Q request) {
          var read = (ReadEventsRequest) request;
          sentPositions = read.getSeenList().stream().map(seen -> seen.getPosition()).toList();
          super.sendMessage(request);
        }
      };
    }
  }

  private EventLog connect() {
    clients.add(RemoteEventLog.connect(server.addresses(Port.EVENTS)));
    return clients.getLast();
  }

  private EventLog connect(Reads reads) {
    var channel = ManagedChannelBuilder.forTarget(server.addresses(Port.EVENTS)).usePlaintext();
    clients.add(RemoteEventLog.over(List.of(channel.intercept(reads).build()), Await.TIMEOUT));
    return clients.getLast();
  }

  private static StreamAppend write(String stream, String metadata) {
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            "Happened",
            ContentType.JSON,
            "{}".getBytes(UTF_8),
            metadata.getBytes(UTF_8),
            List.of());
    return new StreamAppend(stream, ExpectedRevision.ANY, List.of(event));
  }

  private static void append(EventLog log, StreamAppend... writes) {
    assertThat(log.append(new Append(List.of(writes), null)))
        .isInstanceOf(AppendResult.Written.class);
  }

  private static void append(EventLog log, String stream) {
    append(log, write(stream, ""));
  }

  /** Starts a server, and backs it up with one event. */
  private void startAndBackUp() throws IOException {
    server.startAll();
    append(connect(), "kept");
    try (BackupWriter writer = Backup.open(directory.resolve("backup")).write(1 << 20)) {
      new BackupTransfer(writer, (lastIndex, goalIndex) -> {})
          .run(BackupGrpc.newBlockingStub(server.channel(1, Port.EVENTS))::read);
    }
  }

  private void restore() throws IOException {
    server.close();
    Files.move(server.config(1).member().dataDir(), directory.resolve("lost"));
    EventRestore.run(server.config(1), directory.resolve("backup"));
    server.startAll();
  }

  private void reusePositions() {
    EventLog other = connect();
    for (int i = 0; i < 5; i++) {
      append(other, "new");
    }
  }

  private static void assertReportsLoss(ThrowingCallable call) {
    EventLogException failure = catchThrowableOfType(EventLogException.class, call);
    assertThat(failure).hasMessageContainingAll("has lost events", "restart the application");
    assertThat(failure.kind()).isEqualTo(EventLogException.Kind.INVALID);
  }

  @Test
  void rejectsOnlyTheClientsThatHaveSeenALostEvent() throws Exception {
    startAndBackUp();
    EventLog unaffected = connect();
    unaffected.read(ALL);
    EventLog writer = connect();
    StreamAppend lost = write("lost", "");
    append(writer, lost);
    EventLog repeater = connect();
    append(repeater, lost);
    List<EventLog> readers = List.of(connect(), connect(), connect(), connect(), connect());
    readers.forEach(reader -> reader.read(ALL.backwards()));

    restore();
    assertReportsLoss(() -> readers.get(0).read(ALL));
    reusePositions();

    assertReportsLoss(() -> append(writer, "rejected"));
    assertReportsLoss(() -> append(repeater, "rejected"));
    assertReportsLoss(() -> readers.get(1).read(ALL));
    assertReportsLoss(() -> readers.get(2).delete("kept", ExpectedRevision.ANY));
    assertReportsLoss(() -> readers.get(3).truncate("kept", 1));
    assertReportsLoss(() -> readers.get(4).awaitBeyond(0, Duration.ZERO));
    assertThat(unaffected.read(ALL).last()).isEqualTo(5);
    append(unaffected, "accepted");
    server.close();
    assertReportsLoss(() -> writer.read(ALL));
    assertReportsLoss(() -> writer.forget("anna"));
  }

  @Test
  void detectsALossWhateverTheOrderOfResponses() throws Exception {
    startAndBackUp();
    append(connect(), "lost");
    var reads = new Reads();
    EventLog oldFirst = connect(reads);
    EventLog newFirst = connect(reads);
    Runnable earlyOldResponse = reads.delay(oldFirst);
    Runnable lateOldResponse = reads.delay(newFirst);

    restore();
    reusePositions();

    Runnable newResponse = reads.delay(oldFirst);
    earlyOldResponse.run();
    newResponse.run();
    assertReportsLoss(() -> oldFirst.read(ALL));

    newFirst.read(ALL);
    lateOldResponse.run();
    assertReportsLoss(() -> newFirst.read(ALL));
  }

  /** After the restart, the node must look up each client's mark. */
  @Test
  void acceptsClientsWhoseEventsAreOnlyHidden() throws Exception {
    Path key = Files.writeString(directory.resolve("master.key"), "0f".repeat(32));
    server =
        new InProcessCluster(directory, 1, "--roles=events", "--events-master-key-file=" + key)
            .startAll();
    EventLog other = connect();
    append(connect(), "deleted");
    other.delete("deleted", ExpectedRevision.ANY);
    append(connect(), "deleted"); // The node adds an event that changes the stream's metadata.
    append(connect(), "truncated");
    other.truncate("truncated", 1);
    append(connect(), write("person", "{\"$subject\":\"anna\"}"));
    assertThat(other.forget("anna")).isTrue();
    StreamAppend first = write("first", "");
    StreamAppend second = write("second", "");
    append(connect(), first, second, new StreamAppend("none", ExpectedRevision.ANY, List.of()));
    append(connect(), second, first);
    var reads = new Reads();
    EventLog reader = connect(reads);
    long last = reader.read(ALL).events().getLast().position();

    server.close();
    server.startAll();

    clients.forEach(client -> client.read(Read.stream("none")));
    reader.read(Read.stream("first"));
    reader.read(Read.stream("none"));
    assertThat(reads.sentPositions).containsExactly(last);
  }

  @Test
  void theCheckNeedsNoPermissionToReadTheEvent() throws Exception {
    server =
        new InProcessCluster(directory, 1, "--roles=events", "--events-authentication=on")
            .startAll();
    RemoteConfig config = RemoteConfig.of(server.addresses(Port.EVENTS));
    try (var admin = RemoteEventLog.connect(config.withLogin("admin", "changeit"));
        var ops = RemoteEventLog.connect(config.withLogin("ops", "changeit"))) {
      byte[] acl = "{\"$acl\":{\"$r\":\"$admins\"}}".getBytes(UTF_8);
      var metadata =
          new ProposedEvent(
              UUID.randomUUID(), "$metadata", ContentType.JSON, acl, new byte[0], List.of());
      admin.append(Append.to("$$secret", ExpectedRevision.ANY, List.of(metadata)));
      append(ops, "secret");

      server.close();
      server.startAll();

      assertThat(ops.read(ALL).events()).isEmpty();
      append(ops, "secret");
    }
  }
}
