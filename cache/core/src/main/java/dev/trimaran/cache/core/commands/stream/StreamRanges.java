package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;

/** Implements {@code XLEN}, {@code XRANGE} and {@code XREVRANGE}. */
final class StreamRanges {

  private static final Word COUNT = Word.of("COUNT");

  private StreamRanges() {}

  static void length(Call call) {
    StreamValue stream = Streams.find(call, 1, Access.READ);
    call.reply().integer(stream == null ? 0 : stream.entries().length());
  }

  static void range(Call call, boolean reverse) {
    StreamId start = IdArguments.start(call, reverse ? 3 : 2);
    StreamId end = IdArguments.end(call, reverse ? 2 : 3);
    long max = Long.MAX_VALUE;
    for (int i = 4; i < call.count(); i += 2) {
      if (i + 1 == call.count() || !call.arguments().is(i, COUNT)) {
        throw CommandErrors.SYNTAX;
      }
      max = call.integer(i + 1);
    }
    StreamValue stream = Streams.find(call, 1, Access.READ);
    if (stream == null) {
      call.reply().array(0);
    } else if (max <= 0) {
      call.reply().nilArray();
    } else {
      Streams.reply(call.reply(), stream.entries().range(start, end, reverse), max);
    }
  }
}
