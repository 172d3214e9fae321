package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Applies each kind of corruption to each file of a cleanly stopped node. The node must either
 * recover all acknowledged writes, or fail to start with an error that names the file and suggests
 * no action that loses data.
 */
class DamagedFilesTest {

  private static final NodeId ONE = new NodeId(1);
  private static final int COMMANDS = 40;

  /** The damage done to a file. A null result means that the file is deleted. */
  private interface Change {
    byte @Nullable [] of(byte[] before);
  }

  private enum Damage {
    HEAD(bytes -> flipped(bytes, 20)),
    EARLY(bytes -> flipped(bytes, used(bytes) / 4)),
    MIDDLE(bytes -> flipped(bytes, used(bytes) / 2)),
    TAIL(bytes -> flipped(bytes, used(bytes) - 1)),
    LAST_SECTORS(bytes -> zeros(bytes, Math.max(0, used(bytes) - 700))),
    HALF(bytes -> Arrays.copyOf(bytes, used(bytes) / 2)),
    EMPTY(bytes -> new byte[0]),
    MISSING(bytes -> null);

    private final Change change;

    Damage(Change change) {
      this.change = change;
    }

    private static int used(byte[] bytes) {
      int end = bytes.length;
      while (end > 1 && bytes[end - 1] == 0) {
        end--;
      }
      return end;
    }

    private static byte[] flipped(byte[] bytes, int at) {
      byte[] changed = bytes.clone();
      changed[Math.min(at, changed.length - 1)] ^= 4;
      return changed;
    }

    private static byte[] zeros(byte[] bytes, int from) {
      byte[] changed = bytes.clone();
      Arrays.fill(changed, from, changed.length, (byte) 0);
      return changed;
    }
  }

  private static SimulatedCluster written(int size, Retention retention) {
    SimulatedCluster cluster = new SimulatedCluster(1, size);
    cluster.config = cluster.config.withRetention(retention);
    cluster.snapshots = new SnapshotPolicy(15, Long.MAX_VALUE, 3);
    cluster.startAll();
    for (int i = 0; i < COMMANDS; i++) {
      cluster.put(cluster.leader(), command(i));
    }
    cluster.awaitSame();
    RunningNode node = cluster.node(ONE);
    node.shutdown();
    cluster.await(() -> node.stopped().isDone());
    cluster.simulation.run(Duration.ofSeconds(1));
    cluster.kill(ONE);
    return cluster;
  }

  /** Large enough for several segments. */
  private static String command(int number) {
    return "c" + number + "x".repeat(5000);
  }

  private static List<String> commands() {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < COMMANDS; i++) {
      all.add(command(i));
    }
    return all;
  }

  /** Starts node 1 on the files. Returns its startup error, or null if it recovers all data. */
  private static @Nullable String start(SimulatedCluster cluster, Map<String, byte[]> files) {
    cluster.simulation.disk(ONE).restore(files);
    try {
      cluster.start(ONE);
    } catch (UncheckedIOException e) {
      cluster.kill(ONE);
      return String.valueOf(e.getCause() == null ? "" : e.getCause().getMessage());
    }
    cluster.put(ONE, "new");
    cluster.awaitSame();
    assertThat(cluster.node(ONE).stopped()).isNotDone();
    assertThat(cluster.commands(ONE)).startsWith(commands().toArray(String[]::new));
    cluster.kill(ONE);
    return null;
  }

  private static Map<String, String> refusals(int size, Retention retention, Damage... damages) {
    Map<String, String> refusals = new TreeMap<>();
    SimulatedCluster cluster = written(size, retention);
    Map<String, byte[]> whole = cluster.simulation.disk(ONE).copy();
    for (String path : whole.keySet()) {
      for (Damage damage : damages) {
        Map<String, byte[]> files = new TreeMap<>(whole);
        byte[] before = whole.get(path);
        byte[] after = before == null || before.length == 0 ? null : damage.change.of(before);
        if (after == null) {
          files.remove(path);
        } else {
          files.put(path, after);
        }
        String why = start(cluster, files);
        if (why != null) {
          refusals.put(path + " " + damage, why);
        }
      }
    }
    return refusals;
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  @Tag("slow")
  void aSingleNodeWithCorruptFilesRecoversOrAdvisesKeepingItsDirectory(Retention retention) {
    Map<String, String> refusals = refusals(1, retention, Damage.values());
    assertThat(refusals.values())
        .isNotEmpty()
        .allSatisfy(why ->
            assertThat(why.replace("delete wal/end", ""))
                .contains("is damaged at offset", "Nothing was changed", "keep the directory")
                .doesNotContainIgnoringCase("delete", "remove"));
    assertThat(refusals.keySet()).noneMatch(file -> file.startsWith("member"));
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  @Tag("slow")
  void aNodeWithCorruptFilesRecoversFromItsPeers(Retention retention) {
    assertThat(refusals(3, retention, Damage.TAIL, Damage.EMPTY, Damage.MISSING)).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(Retention.class)
  void aNodeRecoversFromItsPeersAfterOtherKindsOfCorruption(Retention retention) {
    Damage[] damages = {Damage.HEAD, Damage.EARLY, Damage.MIDDLE, Damage.LAST_SECTORS, Damage.HALF};
    assertThat(refusals(3, retention, damages)).isEmpty();
  }

  /** Changes a file's format version, and updates the checksum to match. */
  private static byte[] ofVersion(byte[] file, int version, int bytes, int crcAt) {
    ByteBuffer changed = ByteBuffer.wrap(file.clone()).putInt(8, version);
    boolean inside = crcAt < bytes;
    if (inside) {
      changed.putInt(crcAt, 0);
    }
    CRC32C crc = new CRC32C();
    crc.update(changed.array(), 0, bytes);
    return changed.putInt(crcAt, (int) crc.getValue()).array();
  }

  private static String latest(Map<String, byte[]> files) {
    return files.keySet().stream()
        .filter(path -> path.endsWith(".snap"))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  @Test
  void aFileFromANewerReleaseIsNotTreatedAsCorrupt() {
    SimulatedCluster cluster = written(1, Retention.KEEP);
    Map<String, byte[]> whole = new TreeMap<>(cluster.simulation.disk(ONE).copy());
    String latest = latest(whole);
    whole.keySet().removeIf(path -> path.endsWith(".snap") && !path.equals(latest));
    whole.forEach((path, bytes) -> {
      byte[] later = null;
      if (path.equals("member/known")) {
        later = ofVersion(bytes, 3, bytes.length, 12);
      } else if (path.endsWith(".snap")) {
        int header = 32 + ByteBuffer.wrap(bytes).getInt(28);
        later = ofVersion(bytes, 2, header, header);
      } else if (path.endsWith("1.wal")) {
        later = ofVersion(bytes, 3, 512, 12);
      }
      if (later != null) {
        Map<String, byte[]> files = new TreeMap<>(whole);
        files.put(path, later);
        assertThat(start(cluster, files))
            .as(path)
            .contains(path + " has format version", "start the release that wrote it")
            .doesNotContain("director");
      }
    });
  }
}
