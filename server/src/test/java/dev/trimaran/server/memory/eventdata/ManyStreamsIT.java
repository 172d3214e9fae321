package dev.trimaran.server.memory.eventdata;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.events.client.log.AppendCondition;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.EventQuery;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node with all roles and a heap of 256 MB takes more streams and tags than would fit in it. With
 * {@code -Dstreams=N}, the test also prints measurements at a tenth of that size and at the full
 * size.
 */
class ManyStreamsIT {

  private static final boolean MEASURES = Integer.getInteger("streams") != null;
  private static final int STREAMS = Integer.getInteger("streams", 200_000);
  private static final int BATCH = 500;

  /** Every fifth stream has a tag of its own. */
  private static final int TAGGED = 5;

  private static final ByteString DELETED =
      ByteString.copyFromUtf8("{\"$tb\":" + Long.MAX_VALUE + "}");

  @TempDir private Path directory;
  private final AtomicLong ids = new AtomicLong();

  @Test
  void takesDeletesAndScavengesStreamsAndSurvivesAKill() throws Exception {
    try (var node = new Server(directory)) {
      node.start();
      create(node, 0, STREAMS / 10);
      measure(node, STREAMS / 10);
      create(node, STREAMS / 10, STREAMS);
      measure(node, STREAMS);
      append(
          node,
          STREAMS / 2,
          BATCH,
          i -> write("$$order-" + 2 * i, event("$metadata").setData(DELETED)));
      scavenge(node);
      create(node, STREAMS, STREAMS + 10 * BATCH);
      node.process().kill();
      report("restart after a kill: %.1f s", node.start());
      var random = new SplittableRandom(1);
      for (int i = 0; i < 200; i++) {
        check(node, i * (STREAMS / 200) + random.nextInt(STREAMS / 200));
        check(node, STREAMS + 23 * i);
      }
      assertThat(node.process().log()).noneMatch(line -> line.contains("from the first entry"));
    }
  }

  private void create(Server node, int from, int to) throws Exception {
    double perSecond =
        append(
            node,
            to - from,
            BATCH,
            i -> {
              var event =
                  event("Placed")
                      .setData(ByteString.copyFromUtf8("{\"order\":" + (from + i) + "}"));
              return write(
                      "order-" + (from + i),
                      (from + i) % TAGGED == 0 ? event.addTags("customer:" + (from + i)) : event)
                  .setExpectation(StreamAppend.Expectation.NO_STREAM);
            });
    report("created the streams up to %d at %.0f/s", to, perSecond);
  }

  private void scavenge(Server node) throws Exception {
    // This tag makes the scavenge include the active log segment.
    append(node, 1, 1, i -> write("erasures", event("Erased").addTags("trimaran:erasure")));
    long start = System.nanoTime();
    OperationsGrpc.newBlockingStub(node.channel)
        .startScavenge(StartScavengeReq.getDefaultInstance());
    Await.that("the scavenge has ended")
        .atMost(Await.TIMEOUT.multipliedBy(1 + STREAMS / 1_000_000))
        .until(
            () -> node.process().log().stream().anyMatch(line -> line.contains("ended: success")));
    report("scavenge: %.0f s", (System.nanoTime() - start) / 1e9);
  }

  private void check(Server node, int number) {
    String stream = "order-" + number;
    boolean isDeleted = number < STREAMS && number % 2 == 0;
    boolean isTagged = number % TAGGED == 0;
    var read = ReadEventsRequest.newBuilder().setMaxEvents(1);
    assertThat(node.log().readEvents(read.setStream(stream).build()).getEventsList())
        .extracting(event -> event.getEvent().getData().toStringUtf8())
        .isEqualTo(isDeleted ? List.of() : List.of("{\"order\":" + number + "}"));
    var query =
        EventQuery.newBuilder()
            .addItems(
                EventQuery.Item.newBuilder().addTypes("Placed").addTags("customer:" + number));
    assertThat(node.log().readEvents(read.setMatching(query).build()).getEventsList())
        .as("the scavenged events of " + stream)
        .hasSize(isTagged && !isDeleted ? 1 : 0);

    var conditional =
        AppendEventsRequest.newBuilder()
            .addWrites(write("checks", event("Checked")))
            .setCondition(AppendCondition.newBuilder().setNone(query));
    assertThat(node.log().appendEvents(conditional.build()).hasConditionFailed())
        .as(stream)
        .isEqualTo(isTagged);
    var again = write(stream, event("Placed")).setExpectation(StreamAppend.Expectation.NO_STREAM);
    var result = node.log().appendEvents(AppendEventsRequest.newBuilder().addWrites(again).build());
    assertThat(result.hasWritten()).as(stream).isEqualTo(isDeleted);
    if (isDeleted) {
      assertThat(result.getWritten().getRevisions(0)).as("revisions continue").isPositive();
    }
  }

  private void measure(Server node, int streams) throws Exception {
    if (!MEASURES) {
      return;
    }
    node.process().shutDown();
    report("%d streams: restart after a clean stop: %.1f s", streams, node.start());
    for (String part : List.of("events/table", "events/index", "group-0000000000000002/wal")) {
      try (Stream<Path> files = Files.walk(directory)) {
        long bytes =
            files
                .filter(file -> file.toString().contains(part + "/"))
                .mapToLong(file -> file.toFile().length())
                .sum();
        report("  %s: %d bytes for each stream", part, bytes / streams);
      }
    }
    var random = new SplittableRandom(streams);
    IntFunction<StreamAppend.Builder> old =
        i -> write("order-" + random.nextInt(streams), event("Paid"));
    IntFunction<StreamAppend.Builder> fresh = i -> write("new-" + ids.get(), event("Placed"));
    append(node, 400_000, 1, i -> i % 20 == 0 ? fresh.apply(i) : old.apply(i)); // warm-up
    for (int batch : new int[] {1, BATCH}) {
      report(
          "  %d streams in each append: %.0f old streams/s, %.0f new streams/s",
          batch, append(node, 300_000, batch, old), append(node, 150_000, batch, fresh));
    }
    node.jcmd("GC.run");
    report(
        "  after a collection: %s",
        node.jcmd("GC.heap_info")
            .lines()
            .filter(line -> line.contains("used"))
            .findFirst()
            .orElseThrow()
            .strip());
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private static void report(String format, Object... values) {
    if (MEASURES) {
      System.out.println(String.format(Locale.ROOT, format, values));
    }
  }

  /** Sends 32 single writes or 4 batches at a time, and returns the writes per second. */
  private static double append(
      Server node, int writes, int batch, IntFunction<StreamAppend.Builder> write)
      throws Exception {
    long start = System.nanoTime();
    Deque<Future<AppendEventsResponse>> pending = new ArrayDeque<>();
    for (int next = 0; next < writes || !pending.isEmpty(); ) {
      if (next < writes && pending.size() < (batch == 1 ? 32 : 4)) {
        var request = AppendEventsRequest.newBuilder();
        for (int i = 0; i < batch && next < writes; i++) {
          request.addWrites(write.apply(next++));
        }
        pending.add(EventLogGrpc.newFutureStub(node.channel).appendEvents(request.build()));
      } else {
        assertThat(pending.remove().get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).hasWritten())
            .isTrue();
      }
    }
    return writes * 1e9 / (System.nanoTime() - start);
  }

  private static StreamAppend.Builder write(String stream, ProposedEvent.Builder event) {
    return StreamAppend.newBuilder()
        .setStream(stream)
        .setExpectation(StreamAppend.Expectation.ANY)
        .addEvents(event);
  }

  private ProposedEvent.Builder event(String type) {
    ByteBuffer id = ByteBuffer.allocate(16).putLong(7).putLong(ids.incrementAndGet()).flip();
    return ProposedEvent.newBuilder().setId(ByteString.copyFrom(id)).setType(type);
  }

  private static final class Server implements AutoCloseable {
    private final ClusterUnderTest cluster;
    private final ManagedChannel channel;

    Server(Path directory) throws IOException {
      List<String> command =
          MEASURES
              ? List.of(
                  "env",
                  "TRIMARAN_NO_BUILD=1",
                  "TRIMARAN_JAVA_OPTS=-Xmx256m",
                  Path.of("../trimaran").toAbsolutePath().toString())
              : ChildJvm.serverWithG1("256m");
      Program program =
          new Program("trimaran", command, Map.of(), Program.Flags.EVENTS)
              .with("server", "--cache-shards=1");
      cluster =
          ClusterUnderTest.prepare(
              new ClusterSpec(program, Set.of(Role.values()), 1, 1, false, Await.TIMEOUT),
              directory);
      channel =
          Grpc.newChannelBuilderForAddress(
                  Target.HOST,
                  cluster.layout().port(1, Port.EVENTS),
                  InsecureChannelCredentials.create())
              .directExecutor()
              .build();
    }

    /** Returns the seconds until the node was ready. */
    double start() throws InterruptedException {
      long start = System.nanoTime();
      cluster.launch(cluster.program(), 1);
      cluster.awaitProbe(Port.EVENTS, "/readyz");
      channel.enterIdle();
      return (System.nanoTime() - start) / 1e9;
    }

    ServerProcess process() {
      return cluster.layout().server(1);
    }

    EventLogGrpc.EventLogBlockingStub log() {
      return EventLogGrpc.newBlockingStub(channel)
          .withDeadlineAfter(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    String jcmd(String command) throws IOException {
      String tool = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
      try (var out =
          new ProcessBuilder(tool, Long.toString(process().pid()), command)
              .start()
              .getInputStream()) {
        return new String(out.readAllBytes(), UTF_8);
      }
    }

    @Override
    public void close() {
      channel.shutdownNow();
      cluster.close();
    }
  }
}
