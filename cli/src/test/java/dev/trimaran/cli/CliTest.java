package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import dev.trimaran.io.loopback.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the CLI's standard output, standard error and exit codes. */
class CliTest {

  /** Avoids the default ports, on which the developer may be running a cluster. */
  private static final int PORT_BASE = FreePorts.pickBase();

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir private Path temporary = Path.of("");

  private int run(String... args) {
    return runWithInput(new byte[0], args);
  }

  private int runWithInput(byte[] input, String... args) {
    InputStream in = new ByteArrayInputStream(input);
    return new Cli(new Console(in, stream(out), stream(err), false)).run(args);
  }

  private static PrintStream stream(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  private String out() {
    return out.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
  }

  private String err() {
    return err.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
  }

  @Test
  void helpListsTheSubcommands() {
    assertThat(run("--help")).isZero();
    assertThat(out())
        .contains("up", "down", "ps", "logs", "status", "kv", "member", "completion", "version")
        .contains("server", "etcd", "bench");
    assertThat(err()).isEmpty();
  }

  @Test
  void printsHelpForTheHelpSubcommandAndForNoArguments() {
    for (String[] line : new String[][] {{"help"}, {}}) {
      out.reset();
      assertThat(run(line)).isZero();
      assertThat(out()).contains("Commands:", "completion");
    }
    out.reset();
    assertThat(run("help", "kv", "put")).isZero();
    assertThat(out()).contains("Usage: trimaran kv put");
    assertThat(err()).isEmpty();
  }

  @Test
  void printsTheVersionInEveryFormat() {
    assertThat(run("version")).isZero();
    assertThat(run("version", "-o", "json")).isZero();
    assertThat(run("version", "-o", "yaml")).isZero();
    assertThat(out()).contains("trimaran ", "{\"version\":\"", "---\nversion: \"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kvv get",
        "kv get",
        "kv get k --no-such-flag",
        "kv get k -o xml",
        "kv put k v --lease zz",
        "kv get a b --prefix",
        "kv get k --endpoints nowhere",
        "kv get k --timeout 0",
        "kv txn --if nonsense",
        "kv txn --then jump",
        "up --nodes 10",
        "up --nodes 0",
        "up --port-base 65535",
        "up --host 0.0.0.0",
        "up --cache-shards 16",
        "up --cache-shards 256 --no-cache",
        "up --nodes 1 --cache-cluster-port 7001",
        "up --cache-cluster-port 65530",
        "ring lookup",
        "ring remove",
        "ring show --endpoint nowhere",
        "completion csh"
      })
  void anInvalidCommandLineExitsWithAUsageError(String line) {
    assertThat(run(withDirectory(line))).isEqualTo(2);
    assertThat(out()).isEmpty();
    assertThat(err()).startsWith("trimaran: ").contains("next: ");
  }

  @Test
  void rejectsATransactionWithAFourthSection() {
    String text = "mod(\"a\") = \"0\"\n\n\nput a 1\n\nget a\n";
    assertThat(runWithInput(text.getBytes(StandardCharsets.UTF_8), "kv", "txn")).isEqualTo(2);
    assertThat(err()).contains("continues after the transaction's third section");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv txn", "kv txn --interactive"})
  void rejectsATransactionThatIsNotUtf8(String line) {
    byte[] input = "\nput name José\n".getBytes(StandardCharsets.ISO_8859_1);
    assertThat(runWithInput(input, line.split(" "))).isEqualTo(2);
    assertThat(err()).contains("standard input", "UTF-8");
  }

  private String[] withDirectory(String line) {
    return (line.startsWith("up ") ? line + " --dir " + temporary : line).split(" ");
  }

  @Test
  void suggestsACorrectionForAMisspelledSubcommand() {
    assertThat(run("kvv", "get")).isEqualTo(2);
    assertThat(err()).contains("did you mean kv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-o json", "-ojson", "--output=json", "--output json"})
  void printsErrorsAsJsonWhenJsonOutputIsSelected(String format) {
    assertThat(run(("kvv " + format).split(" "))).isEqualTo(2);
    assertThat(err()).startsWith("{\"error\":{\"code\":\"USAGE\",\"message\":\"");
  }

  @Test
  void anUnreachableEndpointGivesExitCode3() {
    String endpoint = "127.0.0.1:" + FreePorts.pick();
    int exit = run("kv", "get", "k", "--timeout", "30", "--endpoints", endpoint, "-o", "json");
    assertThat(exit).isEqualTo(3);
    assertThat(err()).contains("\"code\":\"UNREACHABLE\"", "\"definite\":true", endpoint);
    assertThat(run("status", "--timeout", "30", "--endpoints", endpoint)).isEqualTo(3);
  }

  @Test
  void reportsADirectoryWithoutACluster() {
    for (String verb : new String[] {"ps", "down", "logs n1", "status", "kv get k", "ring add"}) {
      assertThat(run((verb + " --dir " + temporary.resolve("none")).split(" "))).isEqualTo(4);
    }
    assertThat(err()).contains("there is no cluster in", "trimaran up --dir");
  }

  @Test
  void upSuggestsPortBaseWhenAPortIsInUse() throws IOException {
    try (ServerSocket taken =
        new ServerSocket(FreePorts.pickBase(), 1, InetAddress.getByName("127.0.0.1"))) {
      int base = taken.getLocalPort();
      String command = "up --nodes 1 --port-base " + base + " --dir " + temporary;
      assertThat(run(command.split(" "))).isEqualTo(1);
      assertThat(err()).contains("port " + base + " of n1", "--port-base");
    }
  }

  @Test
  void upRejectsADifferentPortBaseForAnExistingCluster() throws IOException {
    Files.writeString(
        temporary.resolve("cluster.properties"),
        "nodes=3\nhost=127.0.0.1\nport-base=" + PORT_BASE + "\n");
    assertThat(run("up", "--port-base", "3379", "--dir", temporary.toString())).isEqualTo(4);
    assertThat(err()).contains("already contains a cluster with --port-base " + PORT_BASE);
  }

  @Test
  void shrinkingNeedsAConfirmation() throws IOException {
    Path file = temporary.resolve("cluster.properties");
    Files.writeString(file, "nodes=3\nport-base=" + PORT_BASE + "\n");
    Invocation.of("up --nodes 1 --dir " + temporary).assertFails(1, "n2, n3 will be removed");
    assertThat(file).hasContent("nodes=3\nport-base=" + PORT_BASE + "\n");
    assertThat(temporary.resolve("n1")).doesNotExist();
  }

  @Test
  void aClusterFileInANewerFormatIsRejectedAndLeftUnchanged() throws IOException {
    Path file = temporary.resolve("cluster.properties");
    String newer = "\uFEFFformat=4\r\nnodes=3\r\nport-base=" + PORT_BASE + "\r\n";
    Files.writeString(file, newer);
    for (String verb : new String[] {"up", "ps", "down", "kv get k"}) {
      assertThat(run((verb + " --dir " + temporary).split(" "))).isEqualTo(1);
    }
    assertThat(err()).contains("has format 4, but this release reads formats up to 3");
    assertThat(file).hasContent(newer);
  }

  @Test
  void afterAnUnfinishedRestoreNoEmptyClusterIsStarted() throws IOException {
    int port;
    try (ServerSocket taken =
        new ServerSocket(FreePorts.pickBase(), 1, InetAddress.getByName("127.0.0.1"))) {
      port = taken.getLocalPort();
      String restore =
          "stream restore backup --nodes 1 --port-base " + port + " --dir " + temporary;
      assertThat(run(restore.split(" "))).isEqualTo(1);
    }
    assertThat(run("up", "--nodes", "1", "--dir", temporary.toString())).isEqualTo(4);
    assertThat(err()).contains("has not completed", "trimaran stream restore BACKUP");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
  void aFailedFirstStartLeavesNoClusterFileOrData() throws IOException {
    Path launcher = temporary.resolve("launcher");
    Files.writeString(
        launcher, "#!/bin/sh\nmkdir \"$5\" && echo >\"$5/log\"\necho no such flag\nexit 2\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    Path cluster = temporary.resolve("c");
    System.setProperty("trimaran.launcher", launcher.toString());
    try {
      for (String nodes : new String[] {"1", "2"}) {
        String up = "up --no-cache --no-events --nodes " + nodes + " --dir " + cluster;
        err.reset();
        int exit = run((up + " --port-base " + FreePorts.pickBase()).split(" "));
        assertThat(exit).isEqualTo(1);
        assertThat(err()).contains("n1 exited with code 2", "no such flag");
      }
    } finally {
      System.clearProperty("trimaran.launcher");
    }
    assertThat(err()).doesNotContain("already contains a cluster");
    assertThat(cluster.resolve("cluster.properties")).doesNotExist();
    assertThat(cluster.resolve("n1/data")).doesNotExist();
    assertThat(cluster.resolve("n1/server.log")).exists();
  }

  @Test
  void upRejectsAPositionalArgumentAndCreatesNoFiles() {
    assertThat(run("up", "3", "--dir", temporary.toString())).isEqualTo(2);
    assertThat(err()).contains("'3' is not a flag", "--nodes 3");
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void psShowsAnUnstartedNodeAsStoppedAndACrashedNodeAsDead() throws IOException {
    Files.writeString(
        temporary.resolve("cluster.properties"),
        "nodes=3\nhost=127.0.0.1\nport-base=" + PORT_BASE + "\n");
    Files.createDirectories(temporary.resolve("n2"));
    long own = ProcessHandle.current().pid();
    Files.writeString(temporary.resolve("n2/process"), own + "\n2001-01-01T00:00:00Z\n");
    assertThat(run("ps", "-o", "json", "--dir", temporary.toString())).isZero();
    assertThat(out())
        .contains("\"name\":\"n1\",\"state\":\"stopped\"")
        .contains("\"name\":\"n2\",\"state\":\"dead\"");
  }

  @Test
  void aProcessWithARecycledPidIsNotStopped() throws IOException {
    Files.writeString(
        temporary.resolve("cluster.properties"),
        "nodes=1\nhost=127.0.0.1\nport-base=" + PORT_BASE + "\n");
    Files.createDirectories(temporary.resolve("n1"));
    long own = ProcessHandle.current().pid();
    Files.writeString(temporary.resolve("n1/process"), own + "\n2001-01-01T00:00:00Z\n");
    assertThat(run("down", "--dir", temporary.toString())).isZero();
    assertThat(out()).contains("nothing was running");
  }

  @Test
  void logsPrintsTheLastLinesAndRejectsAnUnknownNode() throws IOException {
    Files.writeString(
        temporary.resolve("cluster.properties"),
        "nodes=1\nhost=127.0.0.1\nport-base=" + PORT_BASE + "\n");
    Files.createDirectories(temporary.resolve("n1"));
    Files.writeString(temporary.resolve("n1/server.log"), "one\ntwö\nthree\n");
    assertThat(run("logs", "n1", "-n", "2", "--dir", temporary.toString())).isZero();
    assertThat(out()).isEqualTo("twö\nthree\n");
    assertThat(run("logs", "n7", "--dir", temporary.toString())).isEqualTo(2);
  }

  @Test
  void generatesCompletionForBashAndFish() {
    assertThat(run("completion", "bash")).isZero();
    assertThat(run("completion", "fish")).isZero();
    assertThat(out()).contains("complete -F _complete_trimaran", "-a keep-alive", "-l port-base");
  }
}
