package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupTest {

  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

  @TempDir Path directory;

  private final List<String> addresses =
      FreePorts.pick(3).stream().map(port -> "127.0.0.1:" + port).toList();

  private NodeOptions options(int id, List<String> founders, String name) {
    return NodeOptions.of(id, founders, directory.resolve(name + id)).withTimeout(Await.TIMEOUT);
  }

  private static TypedNode<Words, String, List<String>> start(NodeOptions options)
      throws IOException {
    return TypedNode.start(Words.class, options);
  }

  private static List<String> words(TypedNode<Words, ?, ?> node) {
    return node.query(state -> state.words);
  }

  private static Map<Path, Integer> contents(Path root) throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  @Test
  void aSurvivorFoundsAClusterThatNeitherOldNorEmptyNodesCanTakeOver() throws IOException {
    try (var first = start(options(1, addresses, "old"));
        var second = start(options(2, addresses, "old"))) {
      first.execute("a");
      second.raft().takeSnapshot().join();
      second.execute("id", "b");
      assertThatThrownBy(() ->
              TypedNode.restore(
                  Words.class, directory.resolve("old2"), options(1, addresses, "new")))
          .hasMessageContaining("in use");
      second.raft().fail(new IOException("stops without a snapshot"));
      Await.asserted(() ->
          assertThatThrownBy(() -> second.queryLocal(state -> state.words))
              .isInstanceOf(RaftException.class));
    }
    Path survivor = directory.resolve("old2");
    Map<Path, Integer> before = contents(survivor);
    List<String> founders = TypedNode.restore(Words.class, survivor, options(3, addresses, "new"));
    assertThat(contents(survivor)).isEqualTo(before);

    try (var empty = start(options(1, founders, "new").withTimeout(SHORT_TIMEOUT));
        var other = start(options(2, founders, "new"))) {
      assertThatThrownBy(() -> empty.execute("lost")).isInstanceOf(RaftException.class);
      assertThat(other.raft().view().leader()).isNull();
    }
    try (var restored = start(options(3, founders, "new"))) {
      try (var old = start(options(1, addresses, "old").withTimeout(SHORT_TIMEOUT))) {
        restored.execute("id", "b");
        assertThat(words(restored)).containsExactly("a", "b");
        assertThatThrownBy(() -> old.execute("lost")).isInstanceOf(RaftException.class);
      }
      // The rejected node leaves its directory empty, so it can then start with another list.
      assertThatThrownBy(() -> start(options(1, addresses, "corrected")))
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll("has the old founders", founders.getLast());
      start(options(1, founders.subList(0, 1), "corrected")).close();
      try (var first = start(options(1, founders, "new"));
          var second = start(options(2, founders, "new"))) {
        Await.until("all vote", () -> first.raft().committedConfiguration().voters().size() == 3);
        restored.close();
        second.execute("c");
        assertThat(words(first)).containsExactly("a", "b", "c");

        NodeOptions wiped = options(3, founders, "wiped");
        assertThatThrownBy(() -> start(wiped)).hasMessageContaining("withRejoin");
        try (var rejoined = start(wiped.withRaft(raft -> raft.withRejoin(true)))) {
          rejoined.execute("d");
          assertThat(words(rejoined)).containsExactly("a", "b", "c", "d");
        }
      }
    }
  }

  @Test
  void emptyNodesWithTheOldFoundersStopWhenTheRestoredNodeStarts() throws IOException {
    try (var second = start(options(2, addresses, "empty"));
        var third = start(options(3, addresses, "empty"))) {
      Path file = directory.resolve("backup");
      second.backup(file);
      List<String> founders = TypedNode.restore(Words.class, file, options(1, addresses, "new"));
      try (var restored = start(options(1, founders, "new"))) {
        Await.until(
            "a node stops",
            () -> second.raft().stopped().isDone() || third.raft().stopped().isDone());
        assertThatThrownBy(
                CompletableFuture.anyOf(second.raft().stopped(), third.raft().stopped())::join)
            .hasStackTraceContaining("has the old founders");
        assertThat(restored.execute("a")).containsExactly("a");
      }
    }
  }

  @Test
  void restoresAFileAndRejectsWrongInputsBeforeWriting() throws IOException {
    List<String> alone = addresses.subList(0, 1);
    Path file = directory.resolve("backups/words");
    try (var node = start(options(1, alone, "old"))) {
      node.backup(file);
      node.execute("id", "a");
      node.backup(file);
      node.execute("later");
    }
    byte[] bytes = Files.readAllBytes(file);
    Path truncated = Files.write(directory.resolve("cut"), Arrays.copyOf(bytes, bytes.length - 1));
    bytes[bytes.length / 2] ^= 1;
    Path flipped = Files.write(directory.resolve("flipped"), bytes);
    NodeOptions target = options(1, alone, "new");
    Map.of(
            truncated,
            "damaged",
            flipped,
            "damaged",
            directory.resolve("missing"),
            "does not exist",
            file.getParent(),
            "has no log")
        .forEach((source, message) ->
            assertThatThrownBy(() -> TypedNode.restore(Words.class, source, target))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message));
    assertThatThrownBy(() -> TypedNode.restore(Bank.class, file, target))
        .hasMessageContaining("Bank has no 'words'");
    assertThatThrownBy(() -> TypedNode.restore(Words.class, file, options(1, alone, "old")))
        .hasMessageContaining("not empty");
    assertThatThrownBy(() -> TypedNode.restore(Words.class, file, options(2, alone, "new")))
        .hasMessageContaining("not one of the founders");
    assertThat(directory.resolve("new1")).doesNotExist();

    List<String> founders = TypedNode.restore(Words.class, file, target);
    assertThatThrownBy(() -> start(target)).hasMessageContaining(founders.getFirst());
    try (var node = start(options(1, founders, "new"))) {
      node.execute("id", "a");
      assertThat(words(node)).containsExactly("a");
    }
    assertThat(TypedNode.restore(Words.class, file, options(1, founders, "again")))
        .isNotEqualTo(founders);
  }
}
