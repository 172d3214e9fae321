package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.scan.Sample;
import dev.trimaran.cache.core.commands.scan.ScanRequest;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;

/** Implements {@code HSCAN} and {@code HRANDFIELD}. */
final class HashSamples {

  private static final Word WITHVALUES = Word.of("WITHVALUES");

  private final Hashes hashes;

  HashSamples(Hashes hashes) {
    this.hashes = hashes;
  }

  void scan(Call call) {
    long cursor = ScanRequest.cursor(call, 2);
    HashValue hash = hashes.read(call);
    if (hash == null) {
      ScanRequest.writeEmptyReply(call.reply());
      return;
    }
    ScanRequest request = new ScanRequest(call).readForHash(3);
    long next =
        hash.scan(
            cursor,
            request.count(),
            (f, v) -> {
              if (request.accepts(f)) {
                request.found(f);
                if (request.wantsValues()) {
                  request.found(v);
                }
              }
            });
    request.writeReply(next);
  }

  void random(Call call) {
    if (call.count() == 2) {
      randomField(call);
      return;
    }
    long count = Sample.count(call, 2);
    boolean withValues = call.count() == 4 && call.arguments().is(3, WITHVALUES);
    if (call.count() > 4 || call.count() == 4 && !withValues) {
      throw CommandErrors.SYNTAX;
    }
    if (withValues) {
      Sample.checkPairs(count);
    }
    HashValue hash = hashes.read(call);
    if (hash == null || count == 0) {
      call.reply().array(0);
    } else if (count < 0) {
      repeated(call, hash, Sample.draws(count, hash), withValues);
    } else {
      distinct(call, hash, count, withValues);
    }
  }

  private void randomField(Call call) {
    View field = new View();
    HashValue hash = hashes.read(call);
    if (hash == null) {
      call.reply().nil();
      return;
    }
    hash.random(call.randomness(), field, new View());
    call.reply().bulk(field.array(), field.offset(), field.length());
  }

  private void repeated(Call call, HashValue hash, int draws, boolean withValues) {
    View value = new View();
    View field = new View();
    writeHeader(call.reply(), draws, withValues);
    for (int i = 0; i < draws && !call.reply().hasOverflowed(); i++) {
      hash.random(call.randomness(), field, value);
      writeElement(call.reply(), field, value, withValues);
    }
  }

  private static void distinct(Call call, HashValue hash, long count, boolean withValues) {
    Reply reply = call.reply();
    writeHeader(reply, (int) Math.min(count, hash.size()), withValues);
    Sample.distinct(hash, count, call, (f, v) -> writeElement(reply, f, v, withValues));
  }

  private static void writeHeader(Reply reply, int elements, boolean withValues) {
    reply.array(withValues && !reply.resp3() ? 2 * elements : elements);
  }

  private static void writeElement(Reply reply, View field, View value, boolean withValues) {
    if (withValues && reply.resp3()) {
      reply.array(2);
    }
    reply.bulk(field.array(), field.offset(), field.length());
    if (withValues) {
      reply.bulk(value.array(), value.offset(), value.length());
    }
  }
}
