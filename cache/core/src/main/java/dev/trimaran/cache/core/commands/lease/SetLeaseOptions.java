package dev.trimaran.cache.core.commands.lease;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * The expiry options of {@code SETLEASE}. Times are in milliseconds since the epoch, or {@link
 * Keyspace#NO_EXPIRY}.
 *
 * @param expiryMs the time at which the value expires
 * @param softMs the time at which the value becomes stale
 */
record SetLeaseOptions(long expiryMs, long softMs) {

  private static final Word EX = Word.of("EX");
  private static final Word PX = Word.of("PX");
  private static final Word EXAT = Word.of("EXAT");
  private static final Word PXAT = Word.of("PXAT");
  private static final Word SOFT = Word.of("SOFT");

  static SetLeaseOptions read(Call call, int first) {
    long expiryMs = Keyspace.NO_EXPIRY;
    long softMs = Keyspace.NO_EXPIRY;
    Arguments args = call.arguments();
    for (int i = first; i < call.count(); i += 2) {
      if (i + 1 == call.count()) {
        throw CommandErrors.SYNTAX;
      }
      boolean seconds = args.is(i, EX) || args.is(i, EXAT);
      boolean relative = args.is(i, EX) || args.is(i, PX);
      if (softMs == Keyspace.NO_EXPIRY && args.is(i, SOFT)) {
        softMs = time(call, i + 1, 1, call.now());
      } else if (expiryMs == Keyspace.NO_EXPIRY && (seconds || relative || args.is(i, PXAT))) {
        expiryMs = time(call, i + 1, seconds ? 1000 : 1, relative ? call.now() : 0);
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    return new SetLeaseOptions(expiryMs, softMs);
  }

  private static long time(Call call, int argument, long unitMs, long baseMs) {
    long amount = call.integer(argument);
    if (amount <= 0 || amount > (Long.MAX_VALUE - baseMs) / unitMs) {
      throw CommandErrors.invalidExpireTime("setlease");
    }
    return baseMs + amount * unitMs;
  }
}
