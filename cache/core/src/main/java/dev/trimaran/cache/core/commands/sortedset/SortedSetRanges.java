package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.RankedMembers;

/**
 * The sorted set commands that read, store or remove a range of members. The range is given by
 * rank, by score, or lexicographically.
 */
final class SortedSetRanges {

  /**
   * The kind of range. For {@code ZRANGE} and {@code ZRANGESTORE}, the options {@code BYSCORE} and
   * {@code BYLEX} select the kind.
   */
  private enum RangeKind {
    RANK,
    SCORE,
    LEX
  }

  private static final CommandException LIMIT_WITH_RANK =
      new CommandException(
          "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
  private static final CommandException SCORES_WITH_LEX =
      new CommandException("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
  private static final Word WITHSCORES = Word.of("WITHSCORES");
  private static final Word LIMIT = Word.of("LIMIT");
  private static final Word REV = Word.of("REV");
  private static final Word BYLEX = Word.of("BYLEX");
  private static final Word BYSCORE = Word.of("BYSCORE");

  private final ValueLimits limits;
  private RangeKind by = RangeKind.RANK;
  private boolean allowsBy;
  private boolean reverse;
  private boolean allowsRev;
  private boolean withScores;
  private long offset;
  private long limit;

  SortedSetRanges(ValueLimits limits) {
    this.limits = limits;
  }

  void range(Call call) {
    begin(RangeKind.RANK, true, false, true);
    reply(call);
  }

  void reverse(Call call) {
    begin(RangeKind.RANK, false, true, false);
    reply(call);
  }

  void byScore(Call call) {
    begin(RangeKind.SCORE, false, false, false);
    reply(call);
  }

  void reverseByScore(Call call) {
    begin(RangeKind.SCORE, false, true, false);
    reply(call);
  }

  void byLex(Call call) {
    begin(RangeKind.LEX, false, false, false);
    reply(call);
  }

  void reverseByLex(Call call) {
    begin(RangeKind.LEX, false, true, false);
    reply(call);
  }

  private void begin(RangeKind by, boolean allowsBy, boolean reverse, boolean allowsRev) {
    this.by = by;
    this.allowsBy = allowsBy;
    this.reverse = reverse;
    this.allowsRev = allowsRev;
    withScores = false;
    offset = 0;
    limit = -1;
  }

  private void reply(Call call) {
    View member = new View();
    options(call, 4, false);
    Range range = range(call, 2);
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    Reply reply = call.reply();
    if (set == null) {
      reply.array(0);
      return;
    }
    Span span = range.ranksIn(set.members(), reverse).limited(offset, limit, reverse);
    SortedSets.writeHeader(reply, span.size(), withScores);
    RankedMembers.Cursor cursor = cursor(set, span);
    for (int i = 0; i < span.size() && cursor.next(member); i++) {
      SortedSets.writeElement(reply, member, cursor.score(), withScores);
    }
  }

  private RankedMembers.Cursor cursor(SortedSetValue set, Span span) {
    return reverse
        ? set.members().descending(span.end() - 1)
        : set.members().ascending(span.first());
  }

  /** Runs {@code ZRANGESTORE}. */
  void store(Call call) {
    View member = new View();
    begin(RangeKind.RANK, true, false, true);
    options(call, 5, true);
    Range range = range(call, 3);
    SortedSetValue set = SortedSets.find(call, 2, Access.READ);
    SortedSetValue result = SortedSets.empty(call);
    if (set != null) {
      Span span = range.ranksIn(set.members(), reverse).limited(offset, limit, reverse);
      RankedMembers.Cursor cursor = cursor(set, span);
      for (int i = 0; i < span.size() && cursor.next(member); i++) {
        call.memory().resizeResult(result.bytesWith(member));
        result.add(member, cursor.score(), limits);
      }
    }
    SortedSets.replace(call, 1, result, "zrangestore");
    call.reply().integer(result.size());
  }

  private void options(Call call, int first, boolean stores) {
    Arguments arguments = call.arguments();
    for (int i = first; i < call.count(); i++) {
      if (!stores && arguments.is(i, WITHSCORES)) {
        withScores = true;
      } else if (arguments.is(i, LIMIT) && i + 2 < call.count()) {
        offset = call.integer(i + 1);
        limit = call.integer(i + 2);
        i += 2;
      } else if (allowsRev && arguments.is(i, REV)) {
        reverse = true;
        allowsRev = false;
      } else if (allowsBy && arguments.is(i, BYLEX)) {
        by = RangeKind.LEX;
        allowsBy = false;
      } else if (allowsBy && arguments.is(i, BYSCORE)) {
        by = RangeKind.SCORE;
        allowsBy = false;
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    if (by == RangeKind.RANK) {
      if (limit != -1) {
        throw LIMIT_WITH_RANK;
      }
      offset = 0;
    }
    if (withScores && by == RangeKind.LEX) {
      throw SCORES_WITH_LEX;
    }
  }

  /**
   * Parses a range from two arguments. The lower bound normally comes first. For a score range or
   * lexicographic range in reverse order, the upper bound comes first.
   */
  private Range range(Call call, int first) {
    int min = reverse ? first + 1 : first;
    int max = reverse ? first : first + 1;
    return switch (by) {
      case RANK -> RankRange.of(call, first, first + 1);
      case SCORE -> ScoreRange.of(call, min, max);
      case LEX -> LexRange.of(call, min, max);
    };
  }

  void removeByRank(Call call) {
    remove(call, RankRange.of(call, 2, 3), "zremrangebyrank");
  }

  void removeByScore(Call call) {
    remove(call, ScoreRange.of(call, 2, 3), "zremrangebyscore");
  }

  void removeByLex(Call call) {
    remove(call, LexRange.of(call, 2, 3), "zremrangebylex");
  }

  private void remove(Call call, Range range, String event) {
    long handle = call.find(1, Access.WRITE, ValueType.SORTED_SET);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    SortedSetValue set = (SortedSetValue) call.keys().collection(handle);
    Span span = range.ranksIn(set.members(), false);
    if (span.size() > 0) {
      // In ascending order, most removals are at the start of a leaf and need no search.
      for (int i = 0; i < span.size(); i++) {
        set.removeAt(span.first());
      }
      call.changed(KeyEvent.SORTED_SET, event, 1);
      call.dirty(span.size() - 1);
      call.finishUpdate(1, handle, set);
    }
    call.reply().integer(span.size());
  }
}
