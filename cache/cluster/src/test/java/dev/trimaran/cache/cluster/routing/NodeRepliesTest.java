package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests merging the replies of several nodes into one reply, in RESP2 and RESP3. */
final class NodeRepliesTest {

  private static List<byte[]> bytes(String... replies) {
    return Arrays.stream(replies).map(reply -> reply.getBytes(UTF_8)).toList();
  }

  private static String merge(String request, String... replies) {
    String[] words = request.split(" ", -1);
    CommandSpec spec =
        CommandSpec.named((words[0] + "|" + words[1]).toLowerCase(Locale.ROOT))
            .arity(-2)
            .group(Group.SERVER, "7.0.0")
            .docs("Is not run.", "")
            .build(call -> {});
    Reply out = new Reply();
    NodeReplies.merge(spec, Arguments.of(words), bytes(replies), out);
    return new String(out.array(), 0, out.length(), UTF_8);
  }

  @Test
  void anErrorIsReturnedOnlyIfNoNodeSucceeds() {
    String missing = "-ERR No such client\r\n";
    assertThat(merge("CLIENT KILL host:1", missing, "+OK\r\n")).isEqualTo("+OK\r\n");
    assertThat(merge("CLIENT KILL host:1", missing, "-ERR lost\r\n")).isEqualTo(missing);
    assertThat(merge("SLOWLOG LEN", ":2\r\n", "-ERR lost\r\n", ":3\r\n")).isEqualTo(":5\r\n");
  }

  @Test
  void logsAreMergedNewestFirstAndTruncatedToTheCount() {
    assertThat(merge("ACL LOG 2", "*2\r\n" + denial(1) + denial(30), "*1\r\n" + denial(4)))
        .isEqualTo("*2\r\n" + denial(1) + denial(4));
    assertThat(merge("SLOWLOG GET 2", "*2\r\n" + slow(9) + slow(1), "*1\r\n" + slow(5)))
        .isEqualTo("*2\r\n" + slow(9) + slow(5));
  }

  private static String denial(int ageSeconds) {
    return "%7\r\n"
        + "$1\r\nx\r\n".repeat(11)
        + ","
        + ageSeconds
        + ".5\r\n"
        + "$0\r\n\r\n".repeat(2);
  }

  private static String slow(int atSeconds) {
    return "*4\r\n:0\r\n:" + atSeconds + "\r\n:100\r\n*1\r\n$4\r\nPING\r\n";
  }

  @Test
  void functionStatsRevealARunningFunctionInResp3() {
    String start = "%2\r\n$14\r\nrunning_script\r\n";
    String end = "$7\r\nengines\r\n%0\r\n";
    assertThat(bytes(start + "_\r\n" + end, start + "%1\r\n$4\r\nname\r\n$1\r\nf\r\n" + end))
        .map(NodeReplies::reportsRunningScript)
        .containsExactly(false, true);
  }
}
