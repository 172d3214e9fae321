package dev.trimaran.client.cache;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands of a call that remain to be executed, and the replies to the others. */
final class Call {
  final Lane lane;
  List<byte[]> remaining;
  final List<Object> replies = new ArrayList<>(1);

  final byte[] key;
  final boolean isForKey;
  List<Outages.Suspect> suspects = List.of();

  Call(Lane lane, byte[] key, List<byte[]> commands, boolean isForKey) {
    this.lane = lane;
    this.key = key;
    this.isForKey = isForKey;
    remaining = commands;
  }

  TrimaranException failing(TrimaranException failure) {
    return lane.writes() && !replies.isEmpty() ? CacheFailures.partlyApplied(failure) : failure;
  }

  /** Records replies, and returns the failure that restricts a retry the most, if any. */
  @Nullable TrimaranException accept(String address, List<Object> received, Link link) {
    TrimaranException worst = null;
    List<byte[]> rejected = new ArrayList<>();
    for (int i = 0; i < received.size(); i++) {
      if (received.get(i) instanceof RespParser.Failure(String text)) {
        TrimaranException failure = CacheFailures.ofReply(address, text);
        if (!lane.writes()) {
          replies.clear();
          return failure;
        }
        if (RedisError.of(text) == RedisError.READ_ONLY) {
          link.close(
              failure); // After a failover of Redis, the host name may lead to the new primary.
        }
        if (worst == null
            || worst.is(Rejected.Reason.UNAVAILABLE)
            || failure instanceof OutcomeUnknown) {
          worst = failure;
        }
        rejected.add(remaining.get(i));
      } else {
        replies.add(received.get(i));
      }
    }
    remaining = rejected;
    return worst;
  }
}
