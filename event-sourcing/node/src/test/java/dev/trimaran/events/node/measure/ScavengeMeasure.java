package dev.trimaran.events.node.measure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the space that a scavenge frees, its speed, and its effect on append latency. A run
 * takes about ten seconds:
 *
 * <pre>
 *   .ci/tests event-sourcing/node ScavengeMeasure -Devents=200000 -Dbytes=1000 -Drate=64
 * </pre>
 *
 * <p>{@code bytes} is the size of an event. Each command has 20 events, and each stream keeps the
 * last 20 of its 100 events. {@code rate} is the maximum in MB of log per second, or 0 for none.
 */
final class ScavengeMeasure {

  private static final NodeId NODE = new NodeId(1);
  private static final int BATCH = 20;
  private static final int OF_A_STREAM = 100;
  private static final int IN_FLIGHT = 256;

  @TempDir private Path directory = Path.of("");

  @Test
  void measuresAScavenge() throws Exception {
    int events = Integer.getInteger("events", 200_000);
    int bytes = Integer.getInteger("bytes", 1000);
    long rate = Long.getLong("rate", 64) * 1_000_000;
    InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    EventNodeConfig config =
        EventNodeConfig.of(RaftNodeConfig.of(NODE, 9, Set.of(NODE)))
            .withScavenge(ScavengeConfig.DEFAULT.withBytesPerSecond(rate));
    try (RealWorld real =
            RealWorld.open(new RealWorldConfig(NODE, 9, directory, listen, Map.of()));
        RaftGroups groups = RaftGroups.open(real.world());
        EventNode node = EventNode.start(groups, real.world(), config)) {
      load(node, events, bytes);
      say("appends of one event, before: %s", appends(node, 3_000_000_000L));
      long before = onDisk(directory);
      Scavenging.Run run = node.scavenging().start();
      say("appends of one event, during: %s", appends(node, 0));
      ScavengeStatus status = node.scavenging().status();
      assertThat(status.id()).isEqualTo(run.id());
      double seconds = status.taken().toMillis() / 1e3;
      say(
          "%d segments: %,d MB on disk, %,d MB given back in %.1f s; %,d MB are left",
          status.segments(),
          before / 1_000_000,
          status.savedBytes() / 1_000_000,
          seconds,
          onDisk(directory) / 1_000_000);
    }
  }

  private static void load(EventNode node, int events, int bytes) throws InterruptedException {
    SeededRandomness random = new SeededRandomness(1);
    Semaphore inFlight = new Semaphore(IN_FLIGHT);
    int streams = events / OF_A_STREAM;
    for (int at = 0; at < events; at += BATCH) {
      List<ProposedEvent> some = new ArrayList<>(BATCH);
      for (int i = 0; i < BATCH; i++) {
        byte[] data = new byte[bytes];
        data[0] = (byte) random.nextInt(256);
        some.add(event(new EventId(at, i), "placed", data));
      }
      write(node, inFlight, "order-" + at / BATCH % streams, some);
    }
    for (int i = 0; i < streams; i++) {
      byte[] limit = "{\"$maxCount\":20}".getBytes(UTF_8);
      write(node, inFlight, "$$order-" + i, List.of(event(new EventId(-1, i), "$metadata", limit)));
    }
    inFlight.acquire(IN_FLIGHT);
  }

  private static ProposedEvent event(EventId id, String type, byte[] data) {
    return new ProposedEvent(id, type, ContentType.JSON, data, new byte[0], List.of());
  }

  private static void write(
      EventNode node, Semaphore inFlight, String stream, List<ProposedEvent> events)
      throws InterruptedException {
    inFlight.acquire();
    var append = new StreamAppend(stream, ExpectedRevision.ANY, events);
    var _ =
        node.writer()
            .write(new EventCommand.Append(0, List.of(append), null))
            .whenComplete((result, failure) -> inFlight.release());
  }

  /** Appends sequentially, for a fixed time or until the scavenge completes. */
  private static String appends(EventNode node, long nanos) {
    long began = System.nanoTime();
    long[] times = new long[1 << 20];
    int count = 0;
    while (count < times.length
        && (nanos > 0
            ? System.nanoTime() - began < nanos
            : node.scavenging().status().state() != ScavengeStatus.State.COMPLETED)) {
      long from = System.nanoTime();
      var one = event(new EventId(from, count), "noticed", new byte[100]);
      var append = new StreamAppend("probe", ExpectedRevision.ANY, List.of(one));
      node.writer().write(new EventCommand.Append(0, List.of(append), null)).join();
      times[count++] = System.nanoTime() - from;
    }
    Arrays.sort(times, 0, count);
    return String.format(
        Locale.ROOT,
        "%,d, median %.2f ms, 99 %% %.2f ms, longest %.0f ms",
        count,
        times[count / 2] / 1e6,
        times[count * 99 / 100] / 1e6,
        times[Math.max(0, count - 1)] / 1e6);
  }

  private static long onDisk(Path directory) throws IOException {
    long bytes = 0;
    try (var files = Files.walk(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".wal")).toList()) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  private static void say(String format, Object... arguments) {
    System.out.printf(Locale.ROOT, format + "%n", arguments);
  }
}
