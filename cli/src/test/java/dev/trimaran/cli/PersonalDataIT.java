package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes, backs up and erases personal data with the command line alone. */
@Tag("slow")
class PersonalDataIT {

  private static final String NO_KEYS = "not included: the encryption keys";

  @Test
  void backupsAndRestoresAccountForTheKeysAndTheDataCanBeErased(@TempDir Path directory)
      throws IOException {
    Path key = Files.writeString(directory.resolve("master.key"), "0f".repeat(32));
    Path backup = directory.resolve("backup");
    Path log = directory.resolve("log");
    try (var cluster = new ProcessCluster(directory.resolve("cluster"))) {
      cluster.create("up --nodes 1 --no-cache -- --events-master-key-file " + key);
      assertThat(cluster.run("backup --to " + directory.resolve("without-subjects")))
          .contains("not included: the cache");
      cluster.run("stream append c-1 Moved {\"city\":\"Oslo\"} --metadata {\"$subject\":\"ann\"}");
      assertThat(cluster.run("stream read c-1")).contains("Oslo");
      for (String command : List.of("backup", "stream backup")) {
        cluster.attempt(command + " --to " + backup).assertFails(2, "--keys-to FILE");
        assertThat(backup).doesNotExist();
      }
      assertThat(cluster.run("backup --no-keys --to " + backup)).contains(NO_KEYS);
      assertThat(Invocation.of("backup --verify " + backup).success())
          .contains(NO_KEYS, "not included: the cache");
      assertThat(
              cluster.run("stream backup --to " + log + " --keys-to " + directory.resolve("keys")))
          .contains("not included: the key-value store", "has the keys of 1 subjects");
      assertThat(Invocation.of("stream verify " + log).success()).contains(NO_KEYS);

      cluster.run("stream forget ann --yes");
      assertThat(cluster.run("stream read handler::erasures"))
          .contains("TrimaranSubjectForgotten", "ann");
      assertThat(cluster.run("stream read c-1")).contains("Moved").doesNotContain("Oslo");
    }
    try (var restored = new ProcessCluster(directory.resolve("restored"))) {
      Invocation restore =
          restored.attempt("restore " + backup + " --port-base " + FreePorts.pickBase());
      assertThat(restore.success() + restore.err()).contains("reads return their ciphertext");
    }
    try (var restored = new ProcessCluster(directory.resolve("restored-log"))) {
      Invocation restore =
          restored.attempt(
              "stream restore " + log + " --nodes 1 --port-base " + FreePorts.pickBase());
      assertThat(restore.success() + restore.err()).contains("their keys were NOT restored");
    }
  }
}
