package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes, backs up and erases personal data with the command line alone. */
@Tag("slow")
class PersonalDataIT {

  @Test
  void aRestoreWithoutTheMasterKeyWarnsAndTheDataCanBeErased(@TempDir Path directory)
      throws IOException {
    Path key = Files.writeString(directory.resolve("master.key"), "0f".repeat(32));
    Path backup = directory.resolve("backup");
    try (var cluster = new ProcessCluster(directory.resolve("cluster"))) {
      cluster.create("up --nodes 1 --no-cache -- --events-master-key-file " + key);
      cluster.run("stream append c-1 Moved {\"city\":\"Oslo\"} --metadata {\"$subject\":\"ann\"}");
      assertThat(cluster.run("stream read c-1")).contains("Oslo");
      cluster.run("backup --to " + backup);

      cluster.run("stream forget ann --yes");
      assertThat(cluster.run("stream read c-1")).contains("Moved").doesNotContain("Oslo");
    }
    try (var restored = new ProcessCluster(directory.resolve("restored"))) {
      Invocation restore =
          restored.attempt("restore " + backup + " --port-base " + FreePorts.pickBase());
      assertThat(restore.success() + restore.err()).contains("reads return their ciphertext");
    }
  }
}
