package dev.trimaran.cache.core.commands.string;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/** The options of {@code SET} and {@code GETEX}. Instances are reused from call to call. */
final class SetOptions {

  private static final Word NX = Word.of("NX");
  private static final Word XX = Word.of("XX");
  private static final Word GET = Word.of("GET");
  private static final Word KEEPTTL = Word.of("KEEPTTL");
  private static final Word PERSIST = Word.of("PERSIST");
  private static final Word EX = Word.of("EX");
  private static final Word PX = Word.of("PX");
  private static final Word EXAT = Word.of("EXAT");
  private static final Word PXAT = Word.of("PXAT");
  static final byte[] PXAT_BYTES = "PXAT".getBytes(US_ASCII);

  boolean nx;
  boolean xx;
  boolean get;
  boolean keepTtl;
  boolean persist;
  @Nullable Condition condition;

  /** The index of the argument with which {@link #condition} compares the key's value. */
  int operand;

  private int expiryArgument;
  private long unitMs;
  private boolean relative;

  /**
   * Parses the options, starting at argument {@code first}. {@code isSet} is true for {@code SET}
   * and false for {@code GETEX}.
   */
  SetOptions read(Call call, int first, boolean isSet) {
    nx = false;
    xx = false;
    get = false;
    keepTtl = false;
    persist = false;
    condition = null;
    expiryArgument = 0;
    for (int i = first; i < call.count(); i++) {
      Arguments args = call.arguments();
      if (isSet && args.is(i, NX) && !xx) {
        nx = true;
      } else if (isSet && args.is(i, XX) && !nx) {
        xx = true;
      } else if (isSet && args.is(i, GET)) {
        get = true;
      } else if (isSet && args.is(i, KEEPTTL) && expiryArgument == 0) {
        keepTtl = true;
      } else if (!isSet && args.is(i, PERSIST) && expiryArgument == 0) {
        persist = true;
      } else if (!keepTtl && !persist && i + 1 < call.count() && parseExpiryOption(args, i)) {
        i++;
      } else if (isSet && i + 1 < call.count() && parseCondition(args, i)) {
        i++;
        operand = i;
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    if (condition != null && (nx || xx)) {
      throw CommandErrors.SYNTAX;
    }
    return this;
  }

  /**
   * Parses a condition option such as {@code IFEQ}, and returns whether it is valid. If the same
   * option is repeated, the last occurrence applies. Two different condition options cannot be
   * combined.
   */
  private boolean parseCondition(Arguments args, int i) {
    Condition before = condition;
    condition = Condition.at(args, i);
    return condition != null && (before == null || before == condition);
  }

  /**
   * Parses an expiry option such as {@code EX}, and returns whether it is valid. If the same option
   * is repeated, the last occurrence applies. Two different expiry options cannot be combined.
   */
  boolean parseExpiryOption(Arguments args, int i) {
    boolean ex = args.is(i, EX);
    boolean px = args.is(i, PX);
    boolean exAt = args.is(i, EXAT);
    if (expiryArgument != 0 && (unitMs == 1000) != (ex || exAt)
        || expiryArgument != 0 && relative != (ex || px)) {
      return false;
    }
    if (!ex && !px && !exAt && !args.is(i, PXAT)) {
      return false;
    }
    unitMs = ex || exAt ? 1000 : 1;
    relative = ex || px;
    expiryArgument = i + 1;
    return true;
  }

  boolean hasExpiry() {
    return expiryArgument != 0;
  }

  /**
   * Returns the requested expiry time in milliseconds since the epoch, or {@link
   * Keyspace#NO_EXPIRY}.
   */
  long expiryTime(Call call, String command) {
    return expiryArgument == 0
        ? Keyspace.NO_EXPIRY
        : expiryTime(call, expiryArgument, unitMs, relative, command);
  }

  static long expiryTime(Call call, int argument, long unitMs, boolean relative, String command) {
    long amount = call.integer(argument);
    if (amount <= 0 || amount > Long.MAX_VALUE / unitMs) {
      throw CommandErrors.invalidExpireTime(command);
    }
    long baseMs = relative ? call.now() : 0;
    if (amount * unitMs > Long.MAX_VALUE - baseMs) {
      throw CommandErrors.invalidExpireTime(command);
    }
    return amount * unitMs + baseMs;
  }
}
