package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.List;
import java.util.Locale;

/**
 * The options of {@code HSETEX} and {@code HGETEX}. As in Redis 8, the options may precede or
 * follow the fields. {@code HSETEX} also accepts Valkey's conditions {@code NX} and {@code XX}.
 */
final class FieldOptions {

  private static final CommandException BAD_COUNT =
      new CommandException("ERR invalid number of fields");
  private static final long SECOND_MS = 1000;

  private final Call call;
  private final boolean isSet;
  private boolean hasTtlOption;

  /** The argument index of the first field. */
  int first;

  /** The argument index after the last field or value. */
  int end;

  long expiryTime = Keyspace.NO_EXPIRY;
  boolean keepsTtl;
  boolean persists;

  /** {@code FNX}, {@code FXX} or an empty string. */
  String fieldCondition = "";

  /** {@code NX}, {@code XX} or an empty string. */
  String keyCondition = "";

  /**
   * Parses the arguments.
   *
   * @param isSet true for {@code HSETEX}, and false for {@code HGETEX}
   */
  FieldOptions(Call call, boolean isSet) {
    this.call = call;
    this.isSet = isSet;
    int at = 2;
    while (at < call.count()) {
      at = parse(at);
    }
    if (first == 0) {
      throw new CommandException("ERR missing FIELDS argument");
    }
  }

  /** Parses one option, and returns the argument index of the next. */
  private int parse(int at) {
    String option = call.arguments().shortText(at).toUpperCase(Locale.ROOT);
    if (option.equals("FIELDS")) {
      return parseFields(at);
    }
    if (List.of("EX", "PX", "EXAT", "PXAT", ttlKeyword()).contains(option)) {
      return parseTtl(option, at);
    }
    if (isSet && List.of("FNX", "FXX").contains(option)) {
      requireFirst(fieldCondition.isEmpty(), "FXX or FNX");
      fieldCondition = option;
    } else if (isSet && List.of("NX", "XX").contains(option)) {
      requireFirst(keyCondition.isEmpty(), "XX or NX");
      keyCondition = option;
    } else {
      throw new CommandException("ERR unknown argument: " + call.arguments().shortText(at));
    }
    return at + 1;
  }

  private String name() {
    return isSet ? "hsetex" : "hgetex";
  }

  private String ttlKeyword() {
    return isSet ? "KEEPTTL" : "PERSIST";
  }

  private int parseFields(int at) {
    if (first > 0) {
      throw new CommandException("ERR FIELDS keyword specified multiple times");
    }
    if (at + 1 == call.count()) {
      throw new CommandException("ERR wrong number of arguments for '" + name() + "' command");
    }
    long fields = call.integer(at + 1, BAD_COUNT);
    if (fields < 1 || fields > Integer.MAX_VALUE) {
      throw BAD_COUNT;
    }
    first = at + 2;
    long after = first + (isSet ? 2 * fields : fields);
    if (after > call.count()) {
      throw new CommandException("ERR wrong number of arguments");
    }
    end = (int) after;
    return end;
  }

  private int parseTtl(String option, int at) {
    requireFirst(!hasTtlOption, "EX, PX, EXAT, PXAT or " + ttlKeyword());
    hasTtlOption = true;
    if (option.equals(ttlKeyword())) {
      keepsTtl = isSet;
      persists = !isSet;
      return at + 1;
    }
    if (at + 1 == call.count()) {
      throw new CommandException("ERR missing expire time");
    }
    expiryTime =
        FieldTtlWrites.expiryTime(
            call,
            at + 1,
            name(),
            option.startsWith("EX") ? SECOND_MS : 1,
            option.endsWith("AT") ? 0 : call.now());
    return at + 2;
  }

  private static void requireFirst(boolean isFirst, String options) {
    if (!isFirst) {
      throw new CommandException("ERR Only one of " + options + " arguments can be specified");
    }
  }

  /** Returns whether the request sets an expiry time that has already passed. */
  boolean isExpired() {
    return expiryTime != Keyspace.NO_EXPIRY && expiryTime <= call.now();
  }
}
