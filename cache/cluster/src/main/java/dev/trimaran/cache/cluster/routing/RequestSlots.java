package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.model.Word;

/** Computes the hash slot of a request. */
final class RequestSlots {

  /** The request names no key. */
  static final int NONE = -1;

  /** The request's keys are in several slots. */
  static final int SEVERAL = -2;

  private static final Word BY = Word.of("BY");
  private static final Word GET = Word.of("GET");

  private RequestSlots() {}

  static int of(CommandSpec spec, Arguments request) {
    if (KeyPositions.hasSingleKey(spec)) {
      return of(request, spec.keys().getFirst().at());
    }
    int slot = NONE;
    if (!spec.keys().isEmpty() && spec.keys().getFirst().use() == KeyUse.CHANNEL) {
      for (int i = 1; i < request.count(); i++) {
        slot = join(slot, of(request, i));
      }
    }
    for (KeyArgument key : KeyPositions.of(spec, request)) {
      slot = join(slot, of(request, key.index()));
    }
    return spec.name().startsWith("sort") ? join(slot, ofPatterns(request)) : slot;
  }

  /** Returns the slot of a command in a transaction, where it cannot be sent in parts. */
  static int inTransaction(CommandSpec spec, Arguments request) {
    return switch (Route.of(spec, request)) {
      case DATABASE -> SEVERAL;
      case KEYS, SPLIT, POP, WATCH -> of(spec, request);
      default -> NONE;
    };
  }

  static int of(Arguments request, int index) {
    return Slots.of(request.array(), request.offset(index), request.length(index));
  }

  /** Returns the slot of two requests that run together. */
  static int join(int one, int other) {
    return one == NONE || one == other ? other : other == NONE ? one : SEVERAL;
  }

  /**
   * The keys that match a {@code SORT} pattern share a slot only if a hash tag precedes the star.
   */
  private static int ofPatterns(Arguments request) {
    int slot = NONE;
    for (int i = 2; i + 1 < request.count(); i++) {
      if (request.is(i, BY) || request.is(i, GET)) {
        String pattern = request.text(++i);
        int star = pattern.indexOf('*');
        int open = pattern.indexOf('{');
        int close = pattern.indexOf('}', open + 1);
        boolean isTagged = open >= 0 && close > open + 1 && close < star;
        slot = star < 0 ? slot : join(slot, isTagged ? of(request, i) : SEVERAL);
      }
    }
    return slot;
  }
}
