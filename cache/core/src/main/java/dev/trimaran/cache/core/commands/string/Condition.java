package dev.trimaran.cache.core.commands.string;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A condition on the current string value of a key, for {@code SET} and {@code DELEX}. */
enum Condition {
  IFEQ(false, true),
  IFNE(false, false),
  IFDEQ(true, true),
  IFDNE(true, false);

  private static final List<Condition> ALL = List.of(values());
  private static final int DIGEST_LENGTH = 16;

  private final boolean byDigest;
  private final boolean wantsEqual;

  @SuppressWarnings("ImmutableEnumChecker") // Word is effectively immutable.
  private final Word word = Word.of(name());

  Condition(boolean byDigest, boolean wantsEqual) {
    this.byDigest = byDigest;
    this.wantsEqual = wantsEqual;
  }

  /** Returns the condition named by an argument, or null. */
  static @Nullable Condition at(Arguments args, int index) {
    for (Condition each : ALL) {
      if (args.is(index, each.word)) {
        return each;
      }
    }
    return null;
  }

  /**
   * Evaluates the condition against the argument at index {@code operand}. A key that does not
   * exist is treated as different from every value.
   */
  boolean isMet(Call call, long handle, int operand) {
    if (handle == Keyspace.ABSENT) {
      return !wantsEqual;
    }
    Keyspace keys = call.keys();
    Arguments args = call.arguments();
    if (!byDigest) {
      View value = new View().of(keys.array(handle), keys.offset(handle), keys.length(handle));
      return value.contentEquals(new View().of(args, operand)) == wantsEqual;
    }
    if (args.length(operand) != DIGEST_LENGTH) {
      throw new CommandException("ERR must be exactly 16 hexadecimal characters");
    }
    return digest(keys, handle).equalsIgnoreCase(args.shortText(operand)) == wantsEqual;
  }

  /** Returns the XXH3 hash of a string as 16 hexadecimal digits. */
  static String digest(Keyspace keys, long handle) {
    long hash = Xxh3.hash(keys.array(handle), keys.offset(handle), keys.length(handle));
    String digits = Long.toHexString(hash);
    return "0".repeat(DIGEST_LENGTH - digits.length()) + digits;
  }
}
