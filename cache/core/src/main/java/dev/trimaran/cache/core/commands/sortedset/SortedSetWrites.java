package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;

/** Implements {@code ZADD}, {@code ZINCRBY} and {@code ZREM}. */
final class SortedSetWrites {

  private static final CommandException NX_AND_XX =
      new CommandException("ERR XX and NX options at the same time are not compatible");
  private static final CommandException GT_LT_NX =
      new CommandException("ERR GT, LT, and/or NX options at the same time are not compatible");
  private static final CommandException INCR_WITH_MANY_PAIRS =
      new CommandException("ERR INCR option supports a single increment-element pair");
  private static final CommandException NOT_A_NUMBER =
      new CommandException("ERR resulting score is not a number (NaN)");
  private static final Word NX = Word.of("NX");
  private static final Word XX = Word.of("XX");
  private static final Word GT = Word.of("GT");
  private static final Word LT = Word.of("LT");
  private static final Word CH = Word.of("CH");
  private static final Word INCR = Word.of("INCR");

  private final ValueLimits limits;

  private boolean nx;
  private boolean xx;
  private boolean gt;
  private boolean lt;
  private boolean ch;
  private boolean incr;
  private int added;
  private int updated;

  SortedSetWrites(ValueLimits limits) {
    this.limits = limits;
  }

  void add(Call call) {
    incr = false;
    add(call, options(call));
  }

  /** As in Redis, an option of {@code ZADD} in place of the increment is a syntax error. */
  void increment(Call call) {
    incr = true;
    add(call, options(call));
  }

  /** Parses the options of {@code ZADD}. Returns the argument index of the first score. */
  private int options(Call call) {
    nx = xx = gt = lt = ch = false;
    Arguments arguments = call.arguments();
    int at = 2;
    while (at < call.count() && option(arguments, at)) {
      at++;
    }
    return at;
  }

  private boolean option(Arguments arguments, int at) {
    if (arguments.is(at, NX)) {
      nx = true;
    } else if (arguments.is(at, XX)) {
      xx = true;
    } else if (arguments.is(at, GT)) {
      gt = true;
    } else if (arguments.is(at, LT)) {
      lt = true;
    } else if (arguments.is(at, CH)) {
      ch = true;
    } else if (arguments.is(at, INCR)) {
      incr = true;
    } else {
      return false;
    }
    return true;
  }

  private void add(Call call, int first) {
    int pairs = (call.count() - first) / 2;
    if (pairs == 0 || (call.count() - first) % 2 != 0) {
      throw CommandErrors.SYNTAX;
    }
    check(pairs);
    double[] scores = readScores(call, first, pairs);
    long handle = call.find(1, Access.WRITE, ValueType.SORTED_SET);
    if (handle == Keyspace.ABSENT && xx) {
      writeReply(call, Double.NaN);
      return;
    }
    SortedSetValue set =
        handle == Keyspace.ABSENT
            ? SortedSets.empty(call)
            : (SortedSetValue) call.keys().collection(handle);
    added = 0;
    updated = 0;
    double last = Double.NaN;
    for (int i = 0; i < pairs; i++) {
      last = put(set, call.element(first + 2 * i + 1), scores[i]);
    }
    if (added + updated > 0) {
      store(call, handle, set);
    }
    writeReply(call, last);
  }

  private void check(int pairs) {
    if (nx && xx) {
      throw NX_AND_XX;
    }
    if (gt && nx || lt && nx || gt && lt) {
      throw GT_LT_NX;
    }
    if (incr && pairs > 1) {
      throw INCR_WITH_MANY_PAIRS;
    }
    added = 0;
    updated = 0;
  }

  private static double[] readScores(Call call, int first, int pairs) {
    double[] scores = new double[pairs];
    for (int i = 0; i < pairs; i++) {
      scores[i] = call.number(first + 2 * i);
    }
    return scores;
  }

  /**
   * Adds or updates one member. Returns its new score, or NaN if the options prevented the change.
   */
  private double put(SortedSetValue set, View member, double requested) {
    double before = set.score(member);
    if (Double.isNaN(before)) {
      if (xx) {
        return Double.NaN;
      }
      set.put(member, before, requested, limits);
      added++;
      return requested;
    }
    if (nx) {
      return Double.NaN;
    }
    double score = requested;
    if (incr) {
      score += before;
      if (Double.isNaN(score)) {
        throw NOT_A_NUMBER;
      }
    }
    if (lt && score >= before || gt && score <= before) {
      return Double.NaN;
    }
    if (score != before) {
      set.put(member, before, score, limits);
      updated++;
    }
    return score;
  }

  private void store(Call call, long handle, SortedSetValue set) {
    if (handle == Keyspace.ABSENT) {
      call.put(1, set, Keyspace.NO_EXPIRY);
    } else {
      call.keys().touch(handle);
    }
    call.changed(KeyEvent.SORTED_SET, incr ? "zincr" : "zadd", 1);
    call.dirty(added + updated - 1);
  }

  private void writeReply(Call call, double score) {
    if (!incr) {
      call.reply().integer(ch ? added + updated : added);
    } else if (Double.isNaN(score)) {
      call.reply().nil();
    } else {
      call.reply().number(score);
    }
  }

  void remove(Call call) {
    long handle = call.find(1, Access.WRITE, ValueType.SORTED_SET);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    SortedSetValue set = (SortedSetValue) call.keys().collection(handle);
    int removed = 0;
    for (int i = 2; i < call.count() && set.size() > 0; i++) {
      removed += set.remove(call.element(i)) ? 1 : 0;
    }
    if (removed > 0) {
      call.changed(KeyEvent.SORTED_SET, "zrem", 1);
      call.dirty(removed - 1);
      call.finishUpdate(1, handle, set);
    }
    call.reply().integer(removed);
  }
}
