package dev.trimaran.chaos.process.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.HistoryRecorder;
import dev.trimaran.chaos.process.verdict.Readback.StoredValue;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadbackTest {

  private final Map<String, StoredValue> held = new HashMap<>();
  private Readback readback;

  /** u/ok was acknowledged at revision 5, u/no was rejected, and u/maybe is indeterminate. */
  @BeforeEach
  void record() {
    HistoryRecorder recorder = new HistoryRecorder(() -> 0);
    recorder.ok(recorder.invoke(1, new Command.Put("u/ok", "1")), Answer.at(5, true));
    recorder.fail(recorder.invoke(1, new Command.Put("u/no", "2")));
    recorder.info(recorder.invoke(1, new Command.Put("u/maybe", "3")));
    recorder.ok(recorder.invoke(1, new Command.Put("other", "4")), Answer.at(6, true));
    readback = new Readback(recorder.history(), key -> key.startsWith("u/"));
    held.put("u/ok", new StoredValue("1", 5, 1));
  }

  @Test
  void acceptsANodeThatHoldsAllAcknowledgedPuts() {
    assertThat(readback.acknowledged()).isEqualTo(1);
    assertThat(readback.violations("n1", held)).isEmpty();
    held.put("u/maybe", new StoredValue("3", 9, 1));
    assertThat(readback.violations("n1", held)).isEmpty();
  }

  @Test
  void aMissingAcknowledgedPutIsReportedAsLost() {
    held.clear();
    assertThat(readback.violations("n1", held))
        .containsExactly("n1 lost 1 acknowledged puts: u/ok");
  }

  @Test
  void detectsAWrongValueRevisionOrVersion() {
    for (StoredValue wrong :
        new StoredValue[] {
          new StoredValue("x", 5, 1), new StoredValue("1", 6, 1), new StoredValue("1", 5, 2)
        }) {
      held.put("u/ok", wrong);
      assertThat(readback.violations("n1", held))
          .singleElement()
          .asString()
          .contains("incorrect keys");
    }
  }

  @Test
  void detectsKeysThatWereRejectedOrNeverWritten() {
    held.put("u/no", new StoredValue("2", 7, 1));
    assertThat(readback.violations("n1", held)).singleElement().asString().contains("rejected");
    held.remove("u/no");
    held.put("u/stranger", new StoredValue("2", 7, 1));
    assertThat(readback.violations("n1", held))
        .singleElement()
        .asString()
        .contains("no client wrote");
  }

  @Test
  void detectsAnIndeterminatePutThatWasAppliedTwice() {
    held.put("u/maybe", new StoredValue("3", 9, 2));
    assertThat(readback.violations("n1", held)).singleElement().asString().contains("unknown");
  }
}
