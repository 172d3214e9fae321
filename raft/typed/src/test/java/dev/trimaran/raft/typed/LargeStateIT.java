package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each node's state, and its JSON, fills a quarter of the node's heap. */
class LargeStateIT {

  private static final int HEAP_MIB = 160;
  private static final int JOB_BYTES = 32 << 10;
  private static final int JOBS = HEAP_MIB / 4 * ((1 << 20) / JOB_BYTES);

  record Put(int slot, String job) {}

  static final class Jobs implements TypedMachine<Put, Integer> {
    private final Map<Integer, String> jobs = new HashMap<>();

    @Override
    public Integer apply(Put put) {
      jobs.put(put.slot(), put.job().substring(0, JOB_BYTES));
      return jobs.size();
    }
  }

  /** Executes one action per line, and prints the number of jobs after each. */
  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[2]);
    var options =
        NodeOptions.of(Long.parseLong(args[0]), List.of(args[1].split(",")), directory)
            .withTimeout(Await.TIMEOUT);
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (var node = TypedNode.start(Jobs.class, options)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ");
        switch (words[0]) {
          case "fill" -> {
            for (int slot = 0; slot < Integer.parseInt(words[1]); slot++) {
              node.execute(new Put(slot, "x".repeat(JOB_BYTES)));
            }
          }
          case "fail" -> node.executeAsync(new Put(0, "")).exceptionally(e -> 0).join();
          case "snapshot" -> node.raft().takeSnapshot().join();
          case "backup" -> node.backup(directory.resolveSibling("backup"));
          default -> {}
        }
        System.out.println(node.<Integer>query(state -> state.jobs.size()));
      }
    }
  }

  @TempDir Path directory;

  private final String founders =
      String.join(",", FreePorts.pick(3).stream().map(port -> "127.0.0.1:" + port).toList());
  private final Map<Integer, Process> processes = new HashMap<>();

  private void start(int id) throws IOException {
    List<String> command = new ArrayList<>(ChildJvm.java(getClass().getName(), HEAP_MIB + "m"));
    command.replaceAll(flag -> flag.replace("UseSerialGC", "UseG1GC"));
    command.add(1, "-XX:+ExitOnOutOfMemoryError");
    command.addAll(List.of("" + id, founders, directory.resolve("n" + id).toString()));
    processes.put(
        id,
        new ProcessBuilder(command).redirectError(directory.resolve(id + ".log").toFile()).start());
  }

  private void run(int id, String action) throws IOException {
    Process process = requireNonNull(processes.get(id));
    new PrintWriter(process.outputWriter(), true).println(action);
    assertThat(process.inputReader().readLine())
        .as("%s on node %s: %s", action, id, Files.readString(directory.resolve(id + ".log")))
        .isEqualTo("" + JOBS);
  }

  @Test
  void isSavedRestartedAndSentToAFollower() throws Exception {
    for (int id = 1; id <= 3; id++) {
      start(id);
    }
    run(1, "fill " + JOBS);
    run(3, "snapshot");
    requireNonNull(processes.get(3)).destroyForcibly().waitFor();
    run(1, "fill " + JOBS);
    run(1, "fill " + JOBS);
    run(2, "fail");
    run(1, "snapshot");
    run(2, "snapshot");
    run(2, "backup");

    // The follower restores its own large state, and then replaces it with the leader's.
    start(3);
    run(1, "fill " + JOBS);
    run(3, "count");
    run(2, "count");
  }

  /** The most objects per byte: each fills 28 bytes of the heap, and all must be tracked. */
  static final class Counters implements TypedMachine<Integer, Integer> {
    final List<Accounts.Account> all = new ArrayList<>();
    final List<Accounts.Account> some = new ArrayList<>();

    @Override
    public Integer apply(Integer count) {
      for (int i = 0; i < count; i++) {
        all.add(new Accounts.Account());
      }
      some.add(all.getLast());
      return all.size();
    }

    /** Fills a quarter of the heap, and checks the state of a snapshot. */
    public static void main(String[] unused) throws IOException {
      var type = MachineType.of(Counters.class);
      var replica = new Replica<>(type, (step, state, outcome) -> {});
      replica.apply(1, 1, type.encodeCommand((HEAP_MIB << 20) / 4 / 28));
      var bytes = new Checkpoint();
      try (var snapshot = replica.snapshot()) {
        for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
          bytes.write(chunk);
        }
      }
      replica.restore(bytes.read());
      System.out.println(replica.<Boolean>query(state -> state.some.contains(state.all.getLast())));
    }
  }

  @Test
  void keepsASharedObjectAmongManySmallOnes() throws Exception {
    List<String> command = new ArrayList<>(ChildJvm.java(Counters.class.getName(), HEAP_MIB + "m"));
    command.replaceAll(flag -> flag.replace("UseSerialGC", "UseG1GC"));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    processes.put(0, process);
    assertThat(process.inputReader().readAllLines()).endsWith("true");
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes.values()) {
      process.destroyForcibly().waitFor();
    }
  }
}
