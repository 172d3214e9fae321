package dev.trimaran.cache.core.commands.keys;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.commands.scan.ScanRequest;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;

/** Implements {@code KEYS}, {@code SCAN} and {@code RANDOMKEY}. */
final class Iteration {

  /** The number of entries that one step of {@code KEYS} visits. */
  private static final int SCAN_BATCH_SIZE = 1024;

  void keys(Call call) {
    Keyspace keys = call.keys();
    View key = new View();
    View pattern = new View().of(call.arguments(), 1);
    boolean matchesAll = pattern.length() == 1 && pattern.array()[pattern.offset()] == '*';
    Reply reply = call.reply();
    int mark = reply.length();
    int[] count = {0};
    long cursor = 0;
    do {
      cursor =
          keys.scan(
              cursor,
              SCAN_BATCH_SIZE,
              handle -> {
                keys.key(handle, key);
                if (matchesAll || Pattern.matches(pattern, key)) {
                  reply.bulk(key.array(), key.offset(), key.length());
                  count[0]++;
                }
              });
    } while (cursor != 0 && !reply.hasOverflowed());
    reply.arrayFrom(mark, count[0]);
  }

  void scan(Call call) {
    long cursor = ScanRequest.cursor(call, 1);
    ScanRequest request = new ScanRequest(call).readTyped(2);
    View key = new View();
    Keyspace keys = call.keys();
    int steps = (int) Math.min(request.count(), Integer.MAX_VALUE);
    long next =
        keys.scanForClient(
            cursor,
            steps,
            handle -> {
              keys.key(handle, key);
              if (request.accepts(key)
                  && (!request.hasType() || request.accepts(keys.type(handle)))) {
                request.found(key);
              }
            });
    request.writeReply(next);
  }

  void random(Call call) {
    Keyspace keys = call.keys();
    long handle = keys.randomHandle();
    if (handle == Keyspace.ABSENT) {
      call.reply().nil();
    } else {
      call.reply().bulk(keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle));
    }
  }
}
