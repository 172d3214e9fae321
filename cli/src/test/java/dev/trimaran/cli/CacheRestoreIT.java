package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restored local cluster gets the cache settings of its backup. */
@Tag("slow")
class CacheRestoreIT {

  @Test
  void theShardsAndTheFactorOfTheBackupApplyUnlessAFlagOverridesThem(@TempDir Path directory)
      throws IOException {
    try (var cluster = new ProcessCluster(directory.resolve("cluster"))) {
      cluster.create("up --nodes 1 --no-events --cache-shards 256 -- --cache-copies 3");
      cluster.run("cache set key value");
      cluster.run("backup --cache --to " + directory.resolve("backup"));
      cluster.run("down --force");
      String restore =
          "restore " + directory.resolve("backup") + " --port-base " + FreePorts.pickBase();

      Files.move(cluster.directory, directory.resolve("first"));
      cluster.run(restore);
      cluster.run("up");
      assertThat(cluster.run("status"))
          .contains("256 shards", " 0 under-replicated", "replication factor 3");
      assertThat(cluster.run("cache get key")).isEqualTo("value\n");
      cluster.run("down --force");

      Files.move(cluster.directory, directory.resolve("second"));
      assertThat(cluster.attempt(restore + " -- --cache-copies 1").err())
          .contains("give it 256 shards and a replication factor of 1");
      assertThat(cluster.up(" --cache-shards 1").err()).contains("restored with 256 shards");
      assertThat(cluster.run("status")).contains("1 shard:", "replication factor 1");
    }
  }
}
