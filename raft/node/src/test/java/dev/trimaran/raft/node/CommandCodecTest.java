package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.apply.ReplicatedState;
import dev.trimaran.raft.node.requests.CommandCodec;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CommandCodecTest {

  private final DigestMachine digest = new DigestMachine();
  private final ReplicatedState machine =
      new ReplicatedState(new MachineAdapter(digest), Configuration.of(Set.of(new NodeId(1))));

  private StateMachine.@Nullable Result apply(byte[] data) {
    return (StateMachine.Result)
        machine.apply(new Entry(machine.index() + 1, 1, EntryKind.COMMAND, data));
  }

  /** Other nodes apply the command, so a node that skipped it would diverge from them. */
  @Test
  void aCommandOfANewerReleaseStopsTheNode() {
    byte[] command = CommandCodec.encode(7, 1, 1, new byte[3]);
    assertThat(apply(command)).isNotNull();
    for (int format : new int[] {2, 0, 127, 255}) {
      command[0] = (byte) format;
      assertThatThrownBy(() -> apply(command))
          .isInstanceOf(InvariantViolation.class)
          .hasMessageContaining("format " + format)
          .hasMessageContaining("start this node with that release");
    }
    assertThat(digest.count()).isEqualTo(1);
  }

  @Test
  void anEntryThatIsNotACommandHasNoEffect() {
    assertThat(apply(new byte[0])).isNull();
    assertThat(apply(new byte[] {1, 2, 3})).isNull();
    assertThat(apply(CommandCodec.encode(7, 1, 2, new byte[3]))).isNull();
    assertThat(digest.count()).isZero();
  }
}
