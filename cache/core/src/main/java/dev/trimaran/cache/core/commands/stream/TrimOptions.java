package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code XTRIM}, or the options and ID of {@code XADD}.
 *
 * @param trim which entries to trim, or null if the request does not trim the stream
 * @param creates whether {@code XADD} creates a missing stream; false if {@code NOMKSTREAM} was
 *     given
 * @param idAt the index of the first argument after the options, which for {@code XADD} is the ID
 * @param id the requested ID, or null if the server must generate it ({@code *})
 * @param isSequenceOpen whether the server must generate only the sequence number, as in {@code
 *     17-*}
 */
record TrimOptions(
    @Nullable Trim trim, boolean creates, int idAt, @Nullable StreamId id, boolean isSequenceOpen) {

  private static final Word MAXLEN = Word.of("MAXLEN");
  private static final Word MINID = Word.of("MINID");
  private static final Word LIMIT = Word.of("LIMIT");
  private static final Word NOMKSTREAM = Word.of("NOMKSTREAM");

  private static final CommandException TWO_TRIMS =
      new CommandException(
          "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
  private static final CommandException NEGATIVE_LENGTH =
      new CommandException("ERR The MAXLEN argument must be >= 0.");
  private static final CommandException NEGATIVE_LIMIT =
      new CommandException("ERR The LIMIT argument must be >= 0.");
  private static final CommandException LIMIT_ALONE =
      new CommandException(
          "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
  private static final CommandException NO_TRIM =
      new CommandException("ERR syntax error, XTRIM must be called with a trimming strategy");
  private static final CommandException LIMIT_WITH_EXACT_TRIM =
      new CommandException("ERR syntax error, LIMIT cannot be used without the special ~ option");

  private static final long NO_LIMIT_GIVEN = -1;

  /**
   * The default {@code LIMIT} for approximate trimming is this number times the maximum number of
   * entries per chunk.
   */
  private static final long DEFAULT_CHUNKS = 100;

  private static final long FALLBACK_LIMIT = 10_000;
  private static final long MAX_DEFAULT_LIMIT = 1_000_000;

  /** Parses the options, starting at argument 2. {@code isXadd} is true for {@code XADD}. */
  static TrimOptions read(Call call, boolean isXadd, ValueLimits limits) {
    Arguments args = call.arguments();
    Trim trim = null;
    boolean approximate = false;
    boolean creates = true;
    long limit = NO_LIMIT_GIVEN;
    int i = 2;
    for (; i < call.count(); i++) {
      int remaining = call.count() - 1 - i;
      boolean byLength = args.is(i, MAXLEN);
      if (remaining > 0 && (byLength || args.is(i, MINID))) {
        if (trim != null) {
          throw TWO_TRIMS;
        }
        approximate = remaining > 1 && IdArguments.isSymbol(call, i + 1, '~');
        i += approximate || (remaining > 1 && IdArguments.isSymbol(call, i + 1, '=')) ? 2 : 1;
        trim =
            byLength
                ? Trim.toLength(nonNegative(call, i, NEGATIVE_LENGTH))
                : Trim.below(IdArguments.id(call, i));
      } else if (remaining > 0 && args.is(i, LIMIT)) {
        limit = nonNegative(call, ++i, NEGATIVE_LIMIT);
      } else if (!isXadd) {
        throw CommandErrors.SYNTAX;
      } else if (args.is(i, NOMKSTREAM)) {
        creates = false;
      } else {
        break;
      }
    }
    boolean hasId = i < call.count() && !IdArguments.isSymbol(call, i, '*');
    StreamId open = hasId ? IdArguments.withOpenSequence(call, i) : null;
    StreamId id = hasId && open == null ? IdArguments.id(call, i) : open;
    if (trim == null && (limit > 0 || !isXadd)) {
      throw limit > 0 ? LIMIT_ALONE : NO_TRIM;
    }
    if (trim != null && approximate) {
      trim = trim.byWholeChunks(limit == NO_LIMIT_GIVEN ? defaultLimit(limits) : limit);
    } else if (limit != NO_LIMIT_GIVEN) {
      throw LIMIT_WITH_EXACT_TRIM;
    }
    return new TrimOptions(trim, creates, i, id, open != null);
  }

  private static long nonNegative(Call call, int index, CommandException negative) {
    long number = call.integer(index);
    if (number < 0) {
      throw negative;
    }
    return number;
  }

  private static long defaultLimit(ValueLimits limits) {
    long entries = Math.min(limits.streamChunkEntries(), MAX_DEFAULT_LIMIT / DEFAULT_CHUNKS);
    return entries == 0 ? FALLBACK_LIMIT : DEFAULT_CHUNKS * entries;
  }
}
