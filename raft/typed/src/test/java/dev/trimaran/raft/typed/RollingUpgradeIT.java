package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three nodes of {@link Accounts} from the last release that wrote only version 1. */
class RollingUpgradeIT {

  private static final String RELEASE = "0.8.0";
  private static final String CURRENT = System.getProperty("java.class.path");

  /** A node that answers one request per line. It runs with the classes of either release. */
  static final class Server {
    private Server() {}

    public static void main(String[] args) throws IOException {
      var options =
          NodeOptions.of(Long.parseLong(args[0]), List.of(args[1].split(",")), Path.of(args[2]))
              .withRaft(raft -> raft.withSnapshots(new SnapshotPolicy(10, 1 << 20, 2)))
              .withTimeout(Await.TIMEOUT);
      var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      try (var node = TypedNode.start(Accounts.class, options)) {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          String[] words = line.split(" ");
          System.out.println(
              switch (words[0]) {
                case "open" -> node.execute(new Accounts.Open(words[1]));
                case "deposit" -> node.execute(words[2], new Accounts.Deposit(words[1], 1));
                case "snapshot" -> node.raft().takeSnapshot().join();
                case "releases" ->
                    node.membership().list().active().stream().map(m -> m.release()).toList();
                default -> node.query(Accounts::describe);
              });
        }
      }
    }
  }

  @TempDir Path directory;

  private final String founders =
      String.join(",", FreePorts.pick(3).stream().map(port -> "127.0.0.1:" + port).toList());
  private final Map<Integer, Process> processes = new HashMap<>();

  /** The release's build has only the CLI's modules, so this module is compiled here. */
  private String releasedClassPath(String release) throws IOException, InterruptedException {
    Process build =
        new ProcessBuilder("../../.ci/build-release", release)
            .redirectError(Redirect.INHERIT)
            .start();
    String launcher = new String(build.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(build.waitFor()).as("exit code of .ci/build-release").isZero();
    Path launch = Path.of(launcher).resolveSibling("cli/target/launch");
    Path jars = launch.resolve(Files.readString(launch.resolve("current")).strip() + "/cli.jars");
    List<String> path = new ArrayList<>(List.of(directory.resolve("classes").toString()));
    Files.readAllLines(jars).forEach(jar -> path.add(launch.resolve(jar).toString()));

    List<String> javac = new ArrayList<>(List.of("-proc:none", "-d", path.getFirst()));
    javac.addAll(List.of("-cp", String.join(File.pathSeparator, path)));
    try (Stream<Path> files =
        Files.walk(Path.of(launcher).resolveSibling("raft/typed/src/main/java"))) {
      files.filter(Files::isRegularFile).forEach(file -> javac.add(file.toString()));
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, javac.toArray(String[]::new)))
        .isZero();
    path.add(CURRENT); // For the tests' classes. The release's classes hide the others.
    return String.join(File.pathSeparator, path);
  }

  private void start(int id, String classPath) throws IOException {
    List<String> command = new ArrayList<>(ChildJvm.java(Server.class.getName(), "64m"));
    command.set(command.indexOf(CURRENT), classPath);
    command.add(1, "-Dlogback.configurationFile=" + quietLogback());
    command.addAll(List.of("" + id, founders, directory.resolve("n" + id).toString()));
    processes.put(
        id,
        new ProcessBuilder(command).redirectError(directory.resolve(id + ".log").toFile()).start());
  }

  /** The release's class path has Logback, which would log among the answers. */
  private Path quietLogback() throws IOException {
    Path file = directory.resolve("logback.xml");
    return Files.exists(file) ? file : Files.writeString(file, "<configuration/>");
  }

  private void stop(int id) throws IOException, InterruptedException {
    Process process = requireNonNull(processes.get(id));
    process.outputWriter().close();
    assertThat(process.waitFor()).as("exit code of node %s", id).isZero();
  }

  private String ask(int id, String request) throws IOException {
    Process process = requireNonNull(processes.get(id));
    new PrintWriter(process.outputWriter(), true).println(request);
    String answer = process.inputReader().readLine();
    assertThat(answer)
        .as("%s on node %s: %s", request, id, Files.readString(directory.resolve(id + ".log")))
        .isNotNull();
    return answer;
  }

  private void restart(int id, String classPath, String releases) throws Exception {
    stop(id);
    start(id, classPath);
    for (int node = 1; node <= 3; node++) {
      awaitReleases(node, releases);
    }
  }

  private void awaitReleases(int id, String releases) {
    Await.until("the members report " + releases, () -> ask(id, "releases").equals(releases));
  }

  private void assertEveryNodeHas(String accounts) throws IOException {
    for (int id = 1; id <= 3; id++) {
      assertThat(ask(id, "describe")).as("node %s", id).isEqualTo(accounts);
    }
  }

  @Test
  @Tag("older-releases")
  void refusesToStartBesideAnOlderReleaseUntilAllNodesHaveStopped() throws Exception {
    String older = releasedClassPath("0.7.0");
    for (int id = 1; id <= 3; id++) {
      start(id, older);
    }
    ask(1, "open a");
    awaitReleases(3, "[3, 3, 3]");
    String accounts = ask(3, "describe");
    stop(3);

    start(3, CURRENT);
    Process refused = requireNonNull(processes.get(3));
    refused.outputWriter().close();
    assertThat(refused.waitFor()).isNotZero();
    assertThat(directory.resolve("3.log")).content().contains("runs a release before 0.8.0");

    start(3, older);
    assertEveryNodeHas(accounts);
    awaitReleases(1, "[3, 3, 3]");
    for (int id = 1; id <= 3; id++) {
      stop(id);
    }
    for (int id = 1; id <= 3; id++) {
      start(id, CURRENT);
    }
    assertEveryNodeHas(accounts);
    for (int id = 1; id <= 3; id++) {
      stop(id);
    }
  }

  @Test
  void oldNodesReadEverythingAndObjectsStaySharedAfterTheLastUpgrade() throws Exception {
    String released = releasedClassPath(RELEASE);
    for (int id = 1; id <= 3; id++) {
      start(id, released);
    }
    ask(1, "open a");
    assertThat(ask(2, "deposit a first")).isEqualTo("1");
    assertEveryNodeHas("a=1/1");

    restart(1, CURRENT, "[4, 3, 3]");
    ask(1, "open b");
    assertThat(ask(1, "deposit a first")).as("the ID has the same command").isEqualTo("1");
    assertThat(ask(1, "deposit b second")).isEqualTo("1");
    assertThat(ask(2, "deposit b second")).isEqualTo("1");
    restart(1, released, "[3, 3, 3]"); // A rollback reads the new release's snapshot.
    restart(1, CURRENT, "[4, 3, 3]");
    restart(2, CURRENT, "[4, 4, 3]");

    // The old node falls behind, and receives a new node's snapshot.
    stop(3);
    for (int i = 0; i < 30; i++) {
      ask(1 + i % 2, "open c");
    }
    ask(1, "snapshot");
    ask(2, "snapshot");
    start(3, released);
    ask(3, "open d");
    assertEveryNodeHas("a=1/1 b=1/1 c=0/0 d=0/0");

    // Nodes 1 and 2 still share d, but the snapshot of node 3 splits it. All must agree on that.
    restart(3, CURRENT, "[4, 4, 4]");
    ask(1, "open e");
    ask(2, "deposit d third");
    assertThat(ask(3, "deposit b second")).isEqualTo("1");
    for (int id = 1; id <= 3; id++) {
      restart(id, CURRENT, "[4, 4, 4]");
      ask(id, "deposit e after" + id);
    }
    assertEveryNodeHas("a=1/1 b=1/1 c=0/0 d=1/0 e=3/3");
  }

  @Test
  void aNewNodeWithAnEmptyDirectoryLearnsOfOldMembersBeforeItsFirstCommand() throws Exception {
    String released = releasedClassPath(RELEASE);
    start(1, released);
    start(2, released);
    awaitReleases(1, "[3, 3, 0]");
    start(3, CURRENT);
    ask(3, "open a");
    assertEveryNodeHas("a=0/0");
  }

  @AfterEach
  void kill() throws InterruptedException {
    for (Process process : processes.values()) {
      process.destroyForcibly().waitFor();
    }
  }
}
