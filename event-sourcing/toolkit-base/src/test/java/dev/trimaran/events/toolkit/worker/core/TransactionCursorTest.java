package dev.trimaran.events.toolkit.worker.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;

class TransactionCursorTest {
  private static final long PAGE = ScriptedShell.PAGE;

  private final ScriptedShell shell = new ScriptedShell(Settings.Mode.TRANSACTIONAL, 1);

  TransactionCursorTest() {
    shell.holdsCommits = true;
    shell.append(Collections.nCopies(3 * ScriptedShell.PAGE, "a").toArray(String[]::new));
  }

  @Test
  void readsOnePageAheadOfItsCommit() {
    assertThat(shell.tick().reads).containsExactly(0L, PAGE);
    assertThat(shell.core.handledBefore()).isZero();
    assertThat(shell.endCommit().reads).containsExactly(0L, PAGE, 2 * PAGE);
    assertThat(shell.endCommit().endCommit().reads).hasSize(3);
    assertThat(shell.core.handledBefore()).isEqualTo(3 * PAGE);
  }

  @Test
  void repeatsAFailedReadAndThenReportsNoFailure() {
    shell.failingReads.add(PAGE);
    shell.tick(0).endCommit();
    assertThat(shell.core.failure()).isPresent();
    shell.tick().endCommit().endCommit();
    assertThat(shell.reads).containsExactly(0L, PAGE, PAGE, 2 * PAGE);
    assertThat(shell.core.failure()).isEmpty();
    assertThat(shell.position).isEqualTo(3 * PAGE);
  }
}
