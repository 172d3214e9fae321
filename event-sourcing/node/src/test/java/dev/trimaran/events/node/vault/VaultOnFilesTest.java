package dev.trimaran.events.node.vault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.node.LiveFiles;
import dev.trimaran.events.node.NodeOnFiles;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.io.RealWorld;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests key erasure and master key rotation on real files. */
class VaultOnFilesTest {

  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);
  private static final String OLD = "0a".repeat(32);
  private static final String NEW = "0b".repeat(32);

  private final Map<NodeId, InetSocketAddress> members = NodeOnFiles.addresses(ONE, TWO);

  @TempDir private Path directory = Path.of("");

  private record Running(RealWorld real, RaftGroups groups, Vault vault) implements AutoCloseable {
    @Override
    public void close() {
      groups.close();
      real.close();
    }
  }

  /** Starts one member of a two-node cluster. */
  private Running start(NodeId id, Duration timeout, String... masterKeys) throws IOException {
    RealWorld real = NodeOnFiles.openWorld(directory.resolve("n" + id), id, members);
    RaftGroups groups = RaftGroups.open(real.world());
    var limits =
        new NodeLimits(4096, 1000, 1000, 5000, 5000, 4096, timeout, Duration.ofMillis(200));
    RaftNodeConfig config = RaftNodeConfig.of(id, 9, Set.of(ONE, TWO)).withLimits(limits);
    return new Running(
        real,
        groups,
        Vault.start(
            groups,
            config,
            MasterKeys.parse(List.of(masterKeys)),
            () -> "",
            new TableMemory(MemoryAccount.forRoles(Purpose.EVENT_DATA))));
  }

  private boolean isOnDisk(WrappedKey key) throws IOException {
    String wanted = new String(key.bytes(), ISO_8859_1);
    for (Path file : LiveFiles.below(directory).keySet()) {
      try {
        if (new String(Files.readAllBytes(file), ISO_8859_1).contains(wanted)) {
          return true;
        }
      } catch (NoSuchFileException e) {
        // The file was deleted concurrently.
      }
    }
    return false;
  }

  /**
   * With millions of subjects, the next snapshot is due only after hundreds of megabytes of log.
   */
  @Test
  void removesAnErasedKeyFromDiskEvenIfNoSnapshotIsDue() throws IOException {
    KeyPurge erasure = new KeyPurge();
    KeyMachine machine = new KeyMachine(9, erasure::request);
    RaftNodeConfig config =
        Vault.config(RaftNodeConfig.of(ONE, 9, Set.of(ONE)))
            .withSnapshots(new SnapshotPolicy(Long.MAX_VALUE, Long.MAX_VALUE, 0));
    KeyId id = new KeyId(1, 2);
    DataKey drawn = new DataKey(id, AesGcm.key(AesGcm.random(32)));
    WrappedKey key = MasterKeys.parse(List.of(OLD)).wrap(drawn);
    try (RealWorld real = NodeOnFiles.openWorld(directory, ONE, NodeOnFiles.addresses(ONE));
        RaftNode raft = RaftNode.start(real.world(), config, machine)) {
      erasure.run(raft);
      raft.propose(new KeyCommand.Assign("anna", key).encode()).join();
      raft.takeSnapshot().join();
      assertThat(isOnDisk(key)).isTrue();
      raft.propose(new KeyCommand.Erase("anna").encode()).join();
      Await.until("the key is erased", () -> !isOnDisk(key));
      assertThat(machine.isDeleted(id)).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void masterKeyRotationRewrapsAllKeysSoTheOldKeyCanBeRemoved() throws Exception {
    Duration timeout = Duration.ofSeconds(20);
    DataKey anna;
    WrappedKey before;
    try (Running first = start(ONE, timeout, OLD);
        Running second = start(TWO, timeout, OLD)) {
      anna = first.vault().keyFor("anna");
      before = second.vault().export().iterator().next().getValue();
      assertThat(isOnDisk(before)).isTrue();
    }
    // The first node runs alone for longer than the request timeout.
    try (Running first = start(ONE, Duration.ofMillis(300), NEW, OLD)) {
      assertThatThrownBy(() -> first.vault().keyFor("bert"))
          .hasCauseInstanceOf(RaftException.class);
      try (Running second = start(TWO, timeout, NEW, OLD)) {
        Await.until("the key is erased", () -> !isOnDisk(before));
        assertThat(second.vault().keyFor("anna").key()).isEqualTo(anna.key());
      }
    }
    try (Running first = start(ONE, timeout, NEW);
        Running _ = start(TWO, timeout, NEW)) {
      assertThat(first.vault().keyFor("anna").key()).isEqualTo(anna.key());
    }
    String lost = "lost " + MasterKeys.parse(List.of(NEW));
    try (Running first = start(ONE, timeout, OLD);
        Running _ = start(TWO, timeout, OLD, lost)) {
      assertThatThrownBy(() -> first.vault().stopped().get()).hasMessageContaining(lost);
    }
    try (Running first = start(ONE, timeout, OLD, lost);
        Running _ = start(TWO, timeout, OLD, lost)) {
      assertThat(first.vault().keyFor("carl")).isNotNull();
    }
  }
}
