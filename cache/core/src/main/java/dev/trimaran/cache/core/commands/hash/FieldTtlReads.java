package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.function.LongUnaryOperator;

/** The commands that return the TTL or expiry time of hash fields. */
final class FieldTtlReads {

  private static final int NO_FIELD = -2;
  private static final int NO_EXPIRY = -1;

  private final Hashes hashes;

  FieldTtlReads(Hashes hashes) {
    this.hashes = hashes;
  }

  void ttl(Call call) {
    long now = call.now();
    reply(call, expiryTime -> (expiryTime - now + 999) / 1000);
  }

  void ttlMs(Call call) {
    long now = call.now();
    reply(call, expiryTime -> expiryTime - now);
  }

  void expireTime(Call call) {
    reply(call, expiryTime -> (expiryTime + 999) / 1000);
  }

  void expireTimeMs(Call call) {
    reply(call, expiryTime -> expiryTime);
  }

  private void reply(Call call, LongUnaryOperator converter) {
    View field = new View();
    HashValue hash = hashes.read(call);
    int first = FieldList.first(call, 2, FieldList.NOT_POSITIVE);
    if (hash == null) {
      FieldList.replyNoFields(call, first);
      return;
    }
    call.reply().array(call.count() - first);
    for (int i = first; i < call.count(); i++) {
      if (!hash.find(field.of(call.arguments(), i), new View())) {
        call.reply().integer(NO_FIELD);
        continue;
      }
      long expiryTime = hash.expiryTime(field);
      call.reply()
          .integer(
              expiryTime == Keyspace.NO_EXPIRY ? NO_EXPIRY : converter.applyAsLong(expiryTime));
    }
  }
}
