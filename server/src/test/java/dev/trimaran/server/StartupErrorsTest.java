package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.restore.EventRestore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Checks a server's startup log, and the advice in its startup errors. */
class StartupErrorsTest {

  @TempDir Path directory;

  private ServerConfig config(String... more) {
    return single(directory, more);
  }

  private static String errorOf(ServerConfig config) {
    return StartupErrors.explain(
        config, catchException(() -> InProcessCluster.launch(config).close()));
  }

  private static void startAndStop(ServerConfig config) throws IOException {
    startReady(config).close();
  }

  @Test
  void aNodeWhosePeerPortIsTakenKeepsItsDataByFollowingTheAdvice(@TempDir Path aside)
      throws IOException {
    String anyPort = "--listen-peer=127.0.0.1:0";
    try (var other = new ServerSocket(FreePorts.pick(), 1, InetAddress.getByName("127.0.0.1"))) {
      String taken = "127.0.0.1:" + other.getLocalPort();
      ServerConfig advised = config(anyPort, "--advertise-peer=" + taken);
      startAndStop(advised);

      assertThat(errorOf(config("--listen-peer=" + taken)))
          .contains("--listen-peer", "--advertise-peer " + taken);
      startAndStop(config(anyPort)); // The directory, not the address, now provides the IDs.

      // A directory of an earlier release still depends on the flags of its first start.
      for (String added :
          List.of("member/cluster", "member/cluster.copy", "group-0000000000000005")) {
        Files.move(directory.resolve(added), aside.resolve(Path.of(added).getFileName()));
      }
      assertThat(errorOf(config(anyPort)))
          .contains(directory + "/", "belongs to node", "--advertise-peer")
          .doesNotContain("empty");
      assertThat(directory.resolve("member/cluster")).doesNotExist();
      startAndStop(advised);
      assertThat(directory.resolve("member/cluster")).exists();
    }
  }

  @Test
  void restoringFromTheDirectoryOfAServerAdvisesABackup(@TempDir Path target) throws IOException {
    String[] flags = {"--listen-peer=127.0.0.1:0", "--roles=events", "--events-listen=127.0.0.1:0"};
    startAndStop(single(directory, flags));
    assertThat(catchException(() -> EventRestore.run(single(target, flags), directory)))
        .hasMessageContaining("run trimaran stream backup");
  }

  @Test
  void unwrapsExceptionsToTheFirstExplanatoryMessage() {
    var explained = new IOException("the log is missing", new IOException("wal"));
    assertThat(StartupErrors.explain(config(), new IOException(new CompletionException(explained))))
        .isEqualTo("the log is missing");
  }

  @Test
  void electionLogMessagesIncludeTheNodeAndGroup() throws IOException {
    List<String> lines = new CopyOnWriteArrayList<>();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
          }
        };
    appender.start();
    Logger raft = (Logger) LoggerFactory.getLogger(RaftNode.class);
    Level before = raft.getLevel();
    raft.setLevel(Level.INFO);
    raft.addAppender(appender);
    try {
      startAndStop(
          config("--listen-peer=127.0.0.1:0", "--roles=kv,events", "--events-listen=127.0.0.1:0"));
    } finally {
      raft.detachAppender(appender);
      raft.setLevel(before);
    }
    assertThat(lines)
        .anyMatch(line -> line.matches("node \\p{XDigit}+, group 1: this node is LEADER .*"))
        .anyMatch(line -> line.matches("node \\p{XDigit}+, group 2: this node is LEADER .*"));
  }
}
