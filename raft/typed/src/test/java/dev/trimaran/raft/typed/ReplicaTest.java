package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.node.RaftException;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaTest {
  private final MachineType<Words, String, List<String>> type = MachineType.of(Words.class);
  private final Replica<Words, String, List<String>> replica =
      new Replica<>(type, (index, state, outcome) -> {});

  private Outcome apply(String word) {
    return replica.apply(1, 1, type.encodeCommand(word));
  }

  private List<String> words() {
    return replica.query(state -> state.words);
  }

  @Test
  void undoesFailedCommandsAcrossCheckpointsAndSnapshots() throws IOException {
    List<String> expected = new ArrayList<>();
    for (int i = 1; i <= 120; i++) {
      expected.add(i + "x".repeat(5_000));
      apply(expected.getLast());
      if (i % 50 == 0) {
        var bytes = new ByteArrayOutputStream();
        try (var snapshot = replica.snapshot()) {
          apply("after the snapshot");
          for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
            bytes.write(chunk);
          }
        }
        replica.restore(new ByteArrayInputStream(bytes.toByteArray()));
      }
      if (i % 13 == 0) {
        assertThat(replica.decodeResult(apply("throw").encode()))
            .isEqualTo(new Outcome.Failed("java.lang.IllegalStateException: planted", null));
        assertThat(words()).isEqualTo(expected);
      }
    }
  }

  @Test
  void hidesTheStateAfterAnError() {
    assertThatThrownBy(() -> apply("error")).isInstanceOf(StackOverflowError.class);
    assertThatThrownBy(this::words).isInstanceOf(RaftException.class);
  }

  @Test
  void anAnswerSharesNothingWithTheState() {
    record Answer(Optional<Map<String, Words>> nested) {}
    Answer answer = replica.query(state -> new Answer(Optional.of(Map.of("all", state))));
    apply("later");
    assertThat(answer.nested().orElseThrow().values())
        .singleElement()
        .matches(copy -> copy.words.isEmpty());
    assertThatThrownBy(() -> replica.query(state -> state.words.stream()))
        .hasMessageContaining("cannot be copied");
  }

  @Test
  void aCommandWaitsForARunningQuery() throws InterruptedException {
    Thread applier = new Thread(() -> apply("later"));
    int seen =
        replica.query(state -> {
          applier.start();
          Await.until(
              "the command waits or ends",
              () -> applier.getState() == Thread.State.WAITING || !applier.isAlive());
          return state.words.size();
        });
    applier.join();
    assertThat(seen).isZero();
    assertThat(words()).containsExactly("later");
  }

  static final class Frozen implements TypedMachine<String, Integer> {
    private List<String> words = new ArrayList<>();

    @Override
    public Integer apply(String word) {
      words.add(word);
      words = List.copyOf(words);
      return words.size();
    }
  }

  @Test
  void changesAnImmutableCollectionAsARestoredNodeWould() {
    var frozenType = MachineType.of(Frozen.class);
    var frozen = new Replica<>(frozenType, (index, state, outcome) -> {});
    frozen.apply(1, 1, frozenType.encodeCommand("a"));
    frozen.apply(2, 1, frozenType.encodeCommand("b"));
    List<String> stored = frozen.query(state -> state.words);
    assertThat(stored).containsExactly("a", "b");
  }
}
