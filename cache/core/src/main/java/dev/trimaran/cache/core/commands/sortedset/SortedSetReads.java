package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.scan.Sample;
import dev.trimaran.cache.core.commands.scan.ScanRequest;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.packed.View;

/** The commands that return scores, ranks, counts and random members. */
final class SortedSetReads {

  private static final double MAX_PLAIN_INTEGER = Long.MAX_VALUE / 2;
  private static final Word WITHSCORES = Word.of("WITHSCORES");

  private static final Word WITHSCORE = Word.of("WITHSCORE");

  private final View text = new View();

  void score(Call call) {
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    replyScore(call, set == null ? Double.NaN : set.score(call.element(2)));
  }

  void scores(Call call) {
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      replyScore(call, set == null ? Double.NaN : set.score(call.element(i)));
    }
  }

  private static void replyScore(Call call, double score) {
    if (Double.isNaN(score)) {
      call.reply().nil();
    } else {
      call.reply().number(score);
    }
  }

  void size(Call call) {
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    call.reply().integer(set == null ? 0 : set.size());
  }

  void countScores(Call call) {
    count(call, ScoreRange.of(call, 2, 3));
  }

  void countMembers(Call call) {
    count(call, LexRange.of(call, 2, 3));
  }

  private static void count(Call call, Range range) {
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    call.reply().integer(set == null ? 0 : range.ranksIn(set.members(), false).size());
  }

  void rank(Call call) {
    rank(call, false);
  }

  void reverseRank(Call call) {
    rank(call, true);
  }

  private void rank(Call call, boolean reverse) {
    View member = new View();
    if (call.count() > 4) {
      throw CommandErrors.wrongNumberOfArguments(reverse ? "zrevrank" : "zrank");
    }
    boolean withScore = call.count() == 4;
    if (withScore && !call.arguments().is(3, WITHSCORE)) {
      throw CommandErrors.SYNTAX;
    }
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    double score = set == null ? Double.NaN : set.score(member.of(call.arguments(), 2));
    if (set == null || Double.isNaN(score)) {
      if (withScore) {
        call.reply().nilArray();
      } else {
        call.reply().nil();
      }
      return;
    }
    if (withScore) {
      call.reply().array(2);
    }
    int rank = set.members().rank(member, score);
    call.reply().integer(reverse ? set.size() - 1 - rank : rank);
    if (withScore) {
      call.reply().number(score);
    }
  }

  void scan(Call call) {
    long cursor = ScanRequest.cursor(call, 2);
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    if (set == null) {
      ScanRequest.writeEmptyReply(call.reply());
      return;
    }
    ScanRequest request = new ScanRequest(call).read(3);
    long next =
        set.members()
            .scan(
                cursor,
                request.count(),
                (found, score) -> {
                  if (request.accepts(found)) {
                    request.found(found);
                    request.found(formatScore(set, score));
                  }
                });
    request.writeReply(next);
  }

  /**
   * Formats a score for {@code ZSCAN}. As in Redis, a whole-number score is written without an
   * exponent if {@code OBJECT ENCODING} reports the set as {@code listpack}.
   */
  private View formatScore(SortedSetValue set, double score) {
    boolean integral = score == (long) score && Math.abs(score) < MAX_PLAIN_INTEGER;
    return integral && set.isListpack()
        ? text.ofInteger((long) score)
        : text.of(Numbers.format(score));
  }

  void random(Call call) {
    if (call.count() == 2) {
      randomMember(call);
      return;
    }
    long count = Sample.count(call, 2);
    boolean scores = call.count() == 4 && call.arguments().is(3, WITHSCORES);
    if (call.count() > 4 || call.count() == 4 && !scores) {
      throw CommandErrors.SYNTAX;
    }
    if (scores) {
      Sample.checkPairs(count);
    }
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    if (set == null || count == 0) {
      call.reply().array(0);
    } else if (count < 0) {
      repeated(call, set, Sample.draws(count, set), scores);
    } else {
      Reply reply = call.reply();
      SortedSets.writeHeader(reply, (int) Math.min(count, set.size()), scores);
      Sample.distinct(
          set,
          count,
          call,
          (found, _) ->
              SortedSets.writeElement(reply, found, scores ? set.score(found) : 0, scores));
    }
  }

  private void randomMember(Call call) {
    View member = new View();
    SortedSetValue set = SortedSets.find(call, 1, Access.READ);
    if (set == null) {
      call.reply().nil();
      return;
    }
    set.members().random(call.randomness(), member);
    call.reply().bulk(member.array(), member.offset(), member.length());
  }

  private void repeated(Call call, SortedSetValue set, int draws, boolean scores) {
    View member = new View();
    SortedSets.writeHeader(call.reply(), draws, scores);
    for (int i = 0; i < draws && !call.reply().hasOverflowed(); i++) {
      double score = set.members().random(call.randomness(), member);
      SortedSets.writeElement(call.reply(), member, score, scores);
    }
  }
}
