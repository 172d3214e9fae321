package dev.trimaran.cache.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A lost connection hides all later replies, so it counts as a match only where it is expected. */
final class AnswerComparisonTest {

  private final AnswerComparison comparison;

  AnswerComparisonTest() throws IOException {
    comparison = new AnswerComparison(new ExpectedDifferences());
  }

  private boolean agreed(ComparisonRule judgement, Answer left, Answer right) {
    comparison.beginStep();
    Command command = new Command(Words.of("PING"), judgement, Command.Route.PLAIN);
    return comparison.judge(0, command, left, right).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CLOSED")
  void bothConnectionsLostIsADifference(ComparisonRule judgement) {
    assertThat(agreed(judgement, Answer.CLOSED, Answer.CLOSED)).isFalse();
    assertThat(agreed(judgement, Answer.SILENT, Answer.SILENT)).isFalse();
    Answer broken =
        Answer.row(
            List.of(Answer.scalar(':', Answer.latin(":1\r\n"), Answer.latin("1")), Answer.SILENT));
    assertThat(agreed(judgement, broken, broken)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"100, 101, true", "100, 9000, false", "-1, -2, false", "-1, 0, false"})
  void timesInAnArrayHaveATolerance(String left, String right, boolean expected) {
    assertThat(agreed(ComparisonRule.TIME, arrayOf(left), arrayOf(right))).isEqualTo(expected);
  }

  private static Answer arrayOf(String number) {
    return Answer.row(
        List.of(Answer.scalar(':', Answer.latin(":" + number + "\r\n"), Answer.latin(number))));
  }

  @Test
  void theClosedRuleRequiresBothServersToDisconnect() {
    assertThat(agreed(ComparisonRule.CLOSED, Answer.CLOSED, Answer.CLOSED)).isTrue();
    assertThat(agreed(ComparisonRule.CLOSED, Answer.SILENT, Answer.SILENT)).isFalse();
    Answer pong = Answer.scalar('+', Answer.latin("+PONG\r\n"), Answer.latin("PONG"));
    assertThat(agreed(ComparisonRule.CLOSED, pong, pong)).isFalse();
    assertThat(agreed(ComparisonRule.CLOSED, Answer.CLOSED, pong)).isFalse();
  }
}
