package dev.trimaran.events.core.state;

import static dev.trimaran.events.core.state.StateHarness.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each command follows the rules of its own version, regardless of earlier commands. */
final class CommandVersionsTest {

  private static final String REFUSED = "refused";

  private final StateHarness story = new StateHarness();

  private static ExpectedRevision at(long revision) {
    return ExpectedRevision.exactly(revision);
  }

  /** Describes the result of an append: its revisions, and whether it was a retry. */
  private String append(ExpectedRevision expected, long... ids) {
    if (!(story.append("a", expected, ids) instanceof CommandResult.Written written)) {
      return REFUSED;
    }
    CommandResult.StreamRevisions to = written.written().getFirst();
    return (written.repeated() ? "again " : "new ") + to.first() + "-" + to.last();
  }

  /** An event ID may be reused. It marks a retry only directly after the expected revision. */
  @Test
  void recognizesARetryOnlyDirectlyAfterItsExpectedRevision() {
    assertThat(append(ExpectedRevision.NO_STREAM, 1, 2)).isEqualTo("new 0-1");
    assertThat(append(at(1), 3)).isEqualTo("new 2-2");
    assertThat(append(at(2), 1, 2)).isEqualTo("new 3-4");
    assertThat(append(at(4), 2, 9)).isEqualTo("new 5-6");
    story.restart();
    assertThat(append(at(2), 1, 2)).isEqualTo("again 3-4");
    assertThat(append(at(1), 3)).isEqualTo("again 2-2");
    for (long other : new long[] {0, 1, 3, 7}) {
      assertThat(append(at(other), 1, 2)).isEqualTo(REFUSED);
    }
    assertThat(append(at(2), 1, 9)).isEqualTo(REFUSED);
    assertThat(story.log).hasSize(7);
  }

  @Test
  void recognizesARetryThatWritesToOneStreamTwice() {
    append(ExpectedRevision.NO_STREAM, 1);
    StreamAppend[] writes = {
      write("a", at(0), 2, 3), write("b", ExpectedRevision.ANY, 4), write("a", at(0), 5)
    };
    assertThat(story.append(writes)).isInstanceOf(CommandResult.Written.class);
    assertThat(((CommandResult.Written) story.append(writes)).repeated()).isTrue();
    assertThat(story.log).hasSize(5);
  }

  @Test
  void checkpointsKeepRevisionGaps() {
    importEvent(0);
    importEvent(7);
    story.restart();
    assertThat(story.state.metadata("a").truncateBefore()).isEqualTo(7);
    assertThat(append(at(6), 7)).isEqualTo("again 7-7");
    assertThat(append(at(7), 8)).isEqualTo("new 8-8");
  }

  private void importEvent(long revision) {
    story.version = CommandVersion.IMPORT;
    var event = new ImportedEvent("a", revision, 0, StateHarness.event(revision));
    story.apply(new EventCommand.Import(0, List.of(event)));
  }

  /**
   * Logs of the first release must replay to the same positions, because clients have stored them.
   */
  @Test
  void versionOneCommandsKeepTheirDeduplicationRules() {
    story.version = CommandVersion.FIRST;
    append(ExpectedRevision.NO_STREAM, 1, 2);
    append(at(1), 3);
    for (long revision : new long[] {0, 2, 7}) {
      assertThat(append(at(revision), 1, 2)).isEqualTo("again 0-1");
    }
    assertThat(append(at(2), 2, 9)).isEqualTo(REFUSED);
    story.restart();
    assertThat(story.state.core.commandVersion()).isEqualTo(CommandVersion.FIRST);
    story.version = CommandVersion.LATEST;
    assertThat(append(at(2), 1, 2)).isEqualTo("new 3-4");
    story.restart();
    assertThat(story.state.core.commandVersion()).isEqualTo(CommandVersion.LATEST);
    assertThat(story.log).hasSize(5);
  }
}
