package dev.trimaran.benchmarks.events;

import static dev.trimaran.benchmarks.latency.LatencyPhase.EVENTS_SCAVENGE;
import static dev.trimaran.benchmarks.latency.LatencyPhase.EVENTS_STEADY;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.trimaran.benchmarks.latency.LatencyRun;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.OpenLoop;
import dev.trimaran.benchmarks.load.Protobuf;
import dev.trimaran.benchmarks.load.UnaryCalls;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.machine.DataFiles;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.SchemaFormat;
import dev.trimaran.events.client.records.SchemaInfo;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The latency phases of an event store with one node. */
public final class EventLatency {

  public static final int STREAMS = 3_000_000;

  private static final int DATA_BYTES = 250;
  private static final int STREAMS_PER_FILL = 500;
  private static final int STREAMS_PER_IMPORT = 100;
  private static final int IMPORTS_PER_SECOND = 100;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** The fields of a record, without its stream. */
  private static final byte[] RECORD =
      AppendRecord.newBuilder()
          .setSchema(
              SchemaInfo.newBuilder().setFormat(SchemaFormat.SCHEMA_FORMAT_BYTES).setName("Filled"))
          .setData(ByteString.copyFrom(new byte[DATA_BYTES]))
          .build()
          .toByteArray();

  private final LatencyRun run;
  private final ServerGroup group;
  private final String endpoint;
  private final ByteBuf scratch = Unpooled.buffer();
  private int filledStreams;
  private int obsoleteStreams;
  private int deletedStreams;

  /** Starts the server. */
  public EventLatency(LatencyRun run, Launcher launcher) throws IOException, InterruptedException {
    this.run = run;
    this.group = run.turn().newGroup();
    try (var system = new TrimaranSystem(group, launcher, 1, true, new EventData(DATA_BYTES, 0))) {
      system.start();
      this.endpoint = system.leader();
    }
  }

  public void measure() throws IOException, InterruptedException {
    int streams = run.scaled(STREAMS);
    int batches = Math.ceilDiv(streams, STREAMS_PER_FILL);
    run.call("loading the store", newStreams(STREAMS_PER_FILL), clients(4), batches);
    List<Workload> workloads =
        List.of(
            new RandomAppends(streams, DATA_BYTES),
            new Reads(streams, 1, DATA_BYTES, OpenLoop.MAX_CALLS_PER_CONNECTION));
    var load = new OpenLoop(run.generator(), workloads, List.of(endpoint), 2_000);
    run.warmUp(load::during);
    if (run.includes(EVENTS_STEADY)) {
      run.record(EVENTS_STEADY, run.measure(EVENTS_STEADY, load::during, this::importUntilMerged));
    }
    if (run.includes(EVENTS_SCAVENGE)) {
      var deletions = new UnaryCalls(RequestFields.SERVICE + "Delete", this::writeDeletion);
      run.call("deleting streams", deletions, clients(16), batches);
      run.record(EVENTS_SCAVENGE, run.measure(EVENTS_SCAVENGE, load::during, this::scavenge));
    }
  }

  private LoadShape clients(int count) {
    return new LoadShape(List.of(endpoint), 1, count);
  }

  /** Each request also creates an obsolete stream, so that a scavenge rewrites every segment. */
  private Workload newStreams(int perRequest) {
    return new UnaryCalls(
        "/kurrentdb.protocol.v2.streams.StreamsService/AppendRecords",
        out -> {
          for (int i = 0; i < perRequest; i++) {
            writeRecord(out, RequestFields.stream("filled", filledStreams++));
          }
          writeRecord(out, RequestFields.stream("obsolete", obsoleteStreams++));
        });
  }

  private void writeRecord(ByteBuf out, String stream) {
    Protobuf.bytes(scratch.clear().writeBytes(RECORD), 5, stream.getBytes(UTF_8));
    Protobuf.bytes(out, 1, scratch);
  }

  private void writeDeletion(ByteBuf out) {
    RequestFields.anyRevision(scratch, RequestFields.stream("obsolete", deletedStreams++));
    Protobuf.bytes(out, 1, scratch);
  }

  /**
   * The measured appends alone would fill the table's buffer only once a minute, so another client
   * adds 10,000 streams a second until the table has flushed and merged.
   */
  private void importUntilMerged() throws IOException, InterruptedException {
    List<Workload> imports = List.of(newStreams(STREAMS_PER_IMPORT));
    var load = new OpenLoop(run.generator(), imports, List.of(endpoint), IMPORTS_PER_SECOND);
    LatencyRun.requireSuccess("adding streams", load.during(this::awaitMerge));
  }

  /**
   * The server has no metric for merges. All flushes write runs of about the same size, so a merge
   * shows as a new run that is much larger than another one, or that has been deleted again.
   */
  private void awaitMerge() throws InterruptedException {
    List<File> old = DataFiles.find(group.directory(), ".run");
    Map<File, Long> sizes = new HashMap<>();
    group.await(
        "the table has merged runs",
        LatencyRun.TIMEOUT,
        POLL_INTERVAL,
        () -> {
          Map<File, Long> previous = Map.copyOf(sizes);
          DataFiles.find(group.directory(), ".run").stream()
              .filter(file -> !old.contains(file))
              .forEach(file -> sizes.put(file, file.length()));
          if (sizes.isEmpty() || !sizes.equals(previous)) {
            return false; // No run has been written yet, or one is still growing.
          }
          return Collections.max(sizes.values()) > 1.5 * Collections.min(sizes.values())
              || !sizes.keySet().stream().allMatch(File::exists);
        });
  }

  private void scavenge() throws IOException, InterruptedException {
    var start = new UnaryCalls("/event_store.client.operations.Operations/StartScavenge", _ -> {});
    run.call("starting the scavenge", start, clients(1), 1);
    group.await(
        "the scavenge has freed disk space", LatencyRun.TIMEOUT, POLL_INTERVAL, this::hasScavenged);
  }

  private boolean hasScavenged() throws IOException {
    try (var page = Connector.CLEAR_TEXT.http(endpoint, "/metrics").getInputStream()) {
      String metrics = new String(page.readAllBytes(), UTF_8);
      return metrics.contains("\ntrimaran_events_scavenge_running 0")
          && !metrics.contains("\ntrimaran_events_scavenge_saved_bytes 0");
    }
  }
}
