package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.RankedMembers;

/**
 * The commands for unions, intersections and differences of sorted sets. Plain sets are also
 * accepted as inputs.
 */
final class SortedSetAlgebra {

  private static final CommandException BAD_WEIGHT =
      new CommandException("ERR weight value is not a float");
  private static final Word WEIGHTS = Word.of("WEIGHTS");
  private static final Word AGGREGATE = Word.of("AGGREGATE");
  private static final Word WITHSCORES = Word.of("WITHSCORES");
  private static final Word LIMIT = Word.of("LIMIT");

  /** The set operation to apply to the input sets. */
  private enum Operation {
    UNION,
    INTER,
    DIFF
  }

  private final ValueLimits limits;
  private Aggregate aggregate = Aggregate.SUM;
  private boolean withScores;
  private long limit;

  SortedSetAlgebra(ValueLimits limits) {
    this.limits = limits;
  }

  void unite(Call call) {
    reply(call, Operation.UNION, "zunion");
  }

  void intersect(Call call) {
    reply(call, Operation.INTER, "zinter");
  }

  void subtract(Call call) {
    reply(call, Operation.DIFF, "zdiff");
  }

  void storeUnion(Call call) {
    store(call, Operation.UNION, "zunionstore");
  }

  void storeIntersection(Call call) {
    store(call, Operation.INTER, "zinterstore");
  }

  void storeDifference(Call call) {
    store(call, Operation.DIFF, "zdiffstore");
  }

  void countIntersection(Call call) {
    Source[] sources = sources(call, 1, "zintercard");
    limit = 0;
    for (int i = 2 + sources.length; i < call.count(); i += 2) {
      if (i + 1 == call.count() || !call.arguments().is(i, LIMIT)) {
        throw CommandErrors.SYNTAX;
      }
      limit = call.integer(i + 1, CommandErrors.NEGATIVE_LIMIT);
      if (limit < 0) {
        throw CommandErrors.NEGATIVE_LIMIT;
      }
    }
    call.reply().integer(Source.countCommon(sources, limit == 0 ? Long.MAX_VALUE : limit));
  }

  private void reply(Call call, Operation operation, String name) {
    View member = new View();
    SortedSetValue result = result(call, operation, 1, name);
    Reply reply = call.reply();
    SortedSets.writeHeader(reply, result.size(), withScores);
    RankedMembers.Cursor cursor = result.members().ascending(0);
    while (cursor.next(member)) {
      SortedSets.writeElement(reply, member, cursor.score(), withScores);
    }
  }

  private void store(Call call, Operation operation, String name) {
    SortedSetValue result = result(call, operation, 2, name);
    result.markListpackIfSmall(limits);
    SortedSets.replace(call, 1, result, name);
    call.reply().integer(result.size());
  }

  private SortedSetValue result(Call call, Operation operation, int numkeys, String name) {
    Source[] sources = sources(call, numkeys, name);
    aggregate = Aggregate.SUM;
    withScores = false;
    int at = numkeys + 1 + sources.length;
    while (at < call.count()) {
      at = option(call, operation != Operation.DIFF, at, sources);
      if (at == 0 || withScores && numkeys == 2) {
        throw CommandErrors.SYNTAX;
      }
    }
    SortedSetValue result = SortedSets.empty(call);
    result.markSkiplist();
    Combination combination = new Combination(result, aggregate, limits, call.memory());
    switch (operation) {
      case UNION -> combination.union(sources);
      case INTER -> combination.intersection(sources);
      case DIFF -> combination.difference(sources);
    }
    return result;
  }

  /** Parses one option. Returns the index of the next argument, or 0 if the option is invalid. */
  private int option(Call call, boolean allowsWeights, int at, Source[] sources) {
    Arguments arguments = call.arguments();
    int remaining = call.count() - at;
    if (allowsWeights && remaining > sources.length && arguments.is(at, WEIGHTS)) {
      for (int i = 0; i < sources.length; i++) {
        sources[i].weight(call.number(at + 1 + i, BAD_WEIGHT));
      }
      return at + 1 + sources.length;
    }
    if (allowsWeights && remaining >= 2 && arguments.is(at, AGGREGATE)) {
      aggregate = Aggregate.of(arguments, at + 1);
      return at + 2;
    }
    if (arguments.is(at, WITHSCORES)) {
      withScores = true;
      return at + 1;
    }
    return 0;
  }

  /**
   * Returns the input sets. Argument {@code numkeys} gives the number of input keys, and the keys
   * follow it.
   */
  private static Source[] sources(Call call, int numkeys, String name) {
    long keys = call.integer(numkeys);
    if (keys < 1) {
      throw new CommandException("ERR at least 1 input key is needed for '" + name + "' command");
    }
    if (keys > call.count() - numkeys - 1) {
      throw CommandErrors.SYNTAX;
    }
    Source[] sources = new Source[(int) keys];
    for (int i = 0; i < sources.length; i++) {
      sources[i] = Source.of(call, numkeys + 1 + i);
    }
    return sources;
  }
}
