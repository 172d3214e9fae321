package dev.trimaran.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.trimaran.chaos.process.cluster.FreePorts;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.cluster.TestProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server process whose files beside the log fail ends as one whose log does. */
@Tag("long")
class FailedIndexIT {

  private static final int SEGMENT_EVENTS = 65_536;

  @TempDir private Path directory;

  private Process start(Path log, List<Integer> ports) throws Exception {
    List<String> line = new ArrayList<>(TestProgram.trimaran().command());
    line.removeLast();
    line.addAll(
        List.of(
            "server",
            "--roles=events",
            "--name=n1",
            "--data-dir=" + directory.resolve("n1"),
            "--events-listen=127.0.0.1:" + ports.getFirst(),
            "--listen-peer=127.0.0.1:" + ports.getLast(),
            "--initial-cluster=n1=127.0.0.1:" + ports.getLast()));
    return new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  private static void fillOneSegment(int port) {
    List<ProposedEvent> events = new ArrayList<>();
    for (int i = 0; i < SEGMENT_EVENTS; i++) {
      events.add(
          new ProposedEvent(
              new UUID(1, i), "t", ContentType.BINARY, new byte[0], new byte[0], List.of()));
    }
    try (var client = RemoteEventLog.connect("127.0.0.1:" + port)) {
      var unused = client.append(Append.to("s-1", ExpectedRevision.ANY, events));
    }
  }

  @Test
  void theProcessEndsWithAnErrorAndSaysWhich() throws Exception {
    String inTheWay = "events/index/00000000000000000000.idx";
    Files.createDirectories(directory.resolve("n1").resolve(inTheWay).resolve("no file"));
    Path log = directory.resolve("log");
    List<Integer> ports = FreePorts.pick(2);
    Process process = start(log, ports);
    try {
      // An error can mean that the server has exited, or that it was too slow to start or to reply.
      for (int attempt = 0; attempt < 5 && process.isAlive(); attempt++) {
        if (catchThrowable(() -> fillOneSegment(ports.getFirst())) == null) {
          break;
        }
      }
      boolean hasExited = process.waitFor(60, TimeUnit.SECONDS);
      assertThat(hasExited).as(Files.readString(log)).isTrue();
      assertThat(process.exitValue()).isEqualTo(1);
      assertThat(Files.readAllLines(log).getLast())
          .contains("n1 has failed with a fatal error")
          .contains(inTheWay);
    } finally {
      process.destroyForcibly();
    }
  }
}
