package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.model.FailureMode;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallMatcherTest {

  private static Call call(String text) {
    String[] words = text.split(" ", 3);
    return new Call(words[0], words[1], text, 1, List.of(FailureMode.REJECT), false);
  }

  private static List<Call> calls(String texts) {
    return Stream.of(texts.split(", ")).map(CallMatcherTest::call).toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          more polls     | GET u:1, GET u:2       | GET u:1, GET u:1, GET u:2  | [0, -1, 1]
          fewer polls    | GET p, GET p, GET u:2  | GET u:7                    | [2]
          unknown poll   | GET u:2                | GET u:1, GET u:2           | [0, 0]
          same key       | INCRBY n 1, INCRBY n 9 | INCRBY n 1, INCRBY n 1     | [0, -1]
          timestamps     | SET t 1, SET u 2       | SET t 5, SET t 6, SET u 7  | [0, -1, 1]
          random letters | GET qx, GET vb         | GET zr, GET mk             | [0, 1]
          other order    | GET a:1, GET b:2       | GET b:3f, GET a:-4         | [1, 0]
          retry          | SET a:1 5              | SET a:2 6, SET a:2 5       | [0, -1]
          other command  | GET a                  | DEL a                      | [-1]
          """)
  void assignsRequestsToCalls(String name, String planned, String requests, String expected) {
    var matcher = new CallMatcher(calls(planned));
    assertThat(calls(requests).stream().map(matcher::match).toList()).hasToString(expected);
  }

  @Test
  void anUnplannedPollDoesNotHideAnEqualCallOfALaterLine() {
    Call poll = call("GET a");
    var own = new Call("GET", "a", "GET a", 2, poll.modes(), false);
    assertThat(Stream.of(poll, poll, poll, own, own).map(new CallMatcher(List.of(own))::match))
        .containsExactly(0, -1, -1, 0, -1);
    assertThat(Stream.of(poll, own).map(new CallMatcher(List.of(own))::match))
        .as("the retry of an asynchronous call")
        .containsExactly(0, -1);
  }

  @Test
  void samplesPollsButNotLoopsOverKeys() {
    var loop = IntStream.range(0, 9).mapToObj(i -> call("GET k:" + i)).toList();
    var poll = IntStream.range(0, 9).mapToObj(i -> call("SET time " + i)).toList();
    assertThat(CallPlan.of(poll, 9, List.of()).calls()).isEqualTo(poll);
    assertThat(CallPlan.of(poll, 8, List.of()).calls()).hasSize(3);
    assertThat(CallPlan.of(loop, 8, List.of()).calls()).isEqualTo(loop);
    assertThat(CallPlan.of(loop, 8, calls("GET k:77")).calls()).hasSize(3);
  }

  @Test
  void aSummaryIsBoundedAndKeepsRareCommands() {
    var summary = new RequestSummary();
    IntStream.range(0, 100).forEach(i -> summary.add("GET " + i));
    IntStream.range(0, 100).forEach(i -> summary.add("C" + i));
    assertThat(summary.toString()).contains("GET 4, C0").endsWith("C24 and 170 more");
  }
}
