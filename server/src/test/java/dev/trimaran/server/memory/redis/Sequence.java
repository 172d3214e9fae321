package dev.trimaran.server.memory.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.resp.RespStream;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A recipe in one line: requests separated by semicolons, an arrow, and a pattern for the {@link
 * Connection#read summary} of the last reply. The last request is the operation under test.
 *
 * <ul>
 *   <li>{@code =>} requires success when the client is alone, and {@code ->} also accepts {@code
 *       OOM}.
 *   <li>{@code tmp} and {@code tmp2} are keys of the client, which are deleted afterward.
 *   <li>{@code LONG} is a long argument. {@code [a,#]} repeats its arguments {@code MANY} times,
 *       with a counter in place of {@code #}. Such a line must also succeed with small sizes.
 * </ul>
 */
record Sequence(List<String> requests, boolean mustFit, String expected) {

  /** Commands run one at a time, so more clients would add only buffers. */
  static final int CLIENTS = Soak.size(2, 8);

  private static final int LONG_BYTES = 8_000_000;
  private static final int BYTES_PER_REPETITION = 100;
  private static final int SMALL_BYTES = 1000;

  static Sequence parse(String line) {
    String[] sides = line.split(" [=-]> ", 2);
    return new Sequence(List.of(sides[0].split("; ")), line.contains(" => "), sides[1]);
  }

  Recipe recipe(int port) {
    String operation = "redis " + requests.getLast().split(" ", 2)[0];
    return Recipe.of(requests.getLast(), client -> send(port, client), operation)
        .withClients(CLIENTS);
  }

  private void send(int port, int client) throws IOException {
    try (Connection redis = new Connection(port)) {
      if (client == 0 && requests.stream().anyMatch(each -> each.matches(".*(LONG|\\[).*"))) {
        run(redis, client, SMALL_BYTES, true);
      }
      run(redis, client, client == 0 ? LONG_BYTES : LONG_BYTES / 8, mustFit && client == 0);
    }
  }

  private void run(Connection redis, int client, int bytes, boolean mustSucceed)
      throws IOException {
    String many = Integer.toString(bytes / BYTES_PER_REPETITION);
    String reply = "";
    for (int i = 0; i < requests.size() && !reply.startsWith("-"); i++) {
      reply =
          redis.call(
              encode(requests.get(i).replace("tmp", client + ":tmp").replace("MANY", many), bytes));
    }
    if (mustSucceed || !reply.startsWith("-OOM")) {
      assertThat(reply)
          .matches(
              expected
                  .replace("MANY", many)
                  .replace("LONG", "" + bytes)
                  .replaceFirst("^[*$]", "[$0]"));
    }
    for (int database : List.of(1, 0)) {
      assertThat(redis.call("SELECT", database)).isEqualTo("OK");
      assertThat(redis.call("DEL", client + ":tmp", client + ":tmp2")).matches("\\d");
    }
  }

  private static byte[] encode(String request, int bytes) {
    List<Object> words = new ArrayList<>();
    for (String word : request.split("[ |]", -1)) {
      if (word.startsWith("[")) {
        String[] group = word.substring(1, word.length() - 1).split(",", -1);
        for (int i = 1; i <= bytes / BYTES_PER_REPETITION; i++) {
          for (String each : group) {
            words.add(each.equals("#") ? Integer.toString(i) : each);
          }
        }
      } else {
        words.add(word.equals("LONG") ? "x".repeat(bytes).getBytes(US_ASCII) : word);
      }
    }
    return RespStream.encode(words);
  }
}
