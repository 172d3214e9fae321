package dev.trimaran.cache.node.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Removes the parts of an {@code XINFO} reply that follow Redis 8 and so cannot be compared with
 * Redis 7.0: the lag, the time of the last activity, and consumers that have only tried to read.
 * {@code ConsumerLagTest} compares these with replies that were recorded from Redis 8.
 */
final class StreamReplies {

  private static final Set<String> AS_IN_REDIS_8 =
      Set.of("lag", "entries-read", "inactive", "active-time");

  /** The fields for the deduplication and XNACK features of Redis 8, which the cache lacks. */
  private static final String ONLY_IN_REDIS_8 = "(idmp|pids|iids|nacked)-[a-z]+";

  private StreamReplies() {}

  static Answer comparable(Answer answer) {
    List<Answer> items = answer.items();
    if (!answer.aggregate() || items.isEmpty()) {
      return answer;
    }
    List<Answer> kept = new ArrayList<>();
    if (isGroupOrConsumer(answer) || items.getFirst().string().equals("length")) {
      for (int i = 0; i + 1 < items.size(); i += 2) {
        String name = items.get(i).string();
        Answer value = items.get(i + 1);
        if (!AS_IN_REDIS_8.contains(name)
            && !name.matches(ONLY_IN_REDIS_8)
            && (value.aggregate() || !name.equals("consumers"))) {
          kept.addAll(List.of(items.get(i), comparable(value)));
        }
      }
    } else {
      items.stream().filter(item -> !isEmptyConsumer(item)).forEach(i -> kept.add(comparable(i)));
    }
    String raw = "" + answer.type() + kept.size() + "\r\n" + Answer.row(kept).rawText();
    return Answer.aggregate(answer.type(), Answer.latin(raw), kept);
  }

  private static boolean isGroupOrConsumer(Answer answer) {
    return !answer.items().isEmpty() && answer.items().getFirst().string().equals("name");
  }

  private static boolean isEmptyConsumer(Answer answer) {
    if (!isGroupOrConsumer(answer)) {
      return false;
    }
    List<String> words = answer.items().stream().map(Answer::string).toList();
    int count = Math.max(words.indexOf("pel-count"), 2) + 1;
    return (words.contains("idle") || words.contains("seen-time")) && words.get(count).equals("0");
  }
}
