package dev.trimaran.chaos.process.cache;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.resp.ErrorReply;
import dev.trimaran.chaos.process.run.Findings;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Polls {@code CLUSTER SLOTS} and checks that each reply assigns every slot to exactly one primary.
 */
final class SlotChecker {

  private static final int SLOTS = 16_384;

  private final Errors errors;
  private final AtomicInteger replyCount = new AtomicInteger();
  private final Set<String> wrong = new ConcurrentSkipListSet<>();

  SlotChecker(Errors errors) {
    this.errors = errors;
  }

  void poll(Node node) {
    try (var client = node.connector().redis(node.cacheClusterAddress())) {
      client.send("CLUSTER", "SLOTS");
      check(node.name(), (List<?>) client.nestedReply());
    } catch (ErrorReply e) {
      errors.recordFailure(e, true);
    } catch (IOException e) {
      // The node is down, so there is no reply to check.
    }
  }

  void check(String name, List<?> ranges) {
    replyCount.incrementAndGet();
    int[] owners = new int[SLOTS];
    for (Object each : ranges) {
      List<?> range = (List<?>) each;
      int last = Integer.parseInt((String) range.get(1));
      for (int slot = Integer.parseInt((String) range.get(0)); slot <= last; slot++) {
        owners[slot] += range.size() > 2 ? 1 : 0;
      }
    }
    for (int slot = 0; slot < SLOTS; slot++) {
      if (owners[slot] != 1) {
        wrong.add(
            name
                + " reported "
                + owners[slot]
                + " primaries for slot "
                + slot
                + " in CLUSTER SLOTS");
        return;
      }
    }
  }

  int replyCount() {
    return replyCount.get();
  }

  Findings findings() {
    return replyCount() == 0
        ? Findings.inconclusive("no node has answered CLUSTER SLOTS")
        : Findings.violated(List.copyOf(wrong));
  }
}
