package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Word;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the keys of commands whose keys depend on their options. An option may name an additional
 * key (as in {@code SORT ... STORE}) or change how a key is accessed (as in {@code SET ... GET}).
 */
final class KeyOptions {

  private static final Word GET = Word.of("GET");
  private static final Word SET = Word.of("SET");
  private static final Word INCRBY = Word.of("INCRBY");
  private static final Word OVERFLOW = Word.of("OVERFLOW");
  private static final Word BY = Word.of("BY");
  private static final Word LIMIT = Word.of("LIMIT");
  private static final Word STORE = Word.of("STORE");
  private static final Word STOREDIST = Word.of("STOREDIST");
  private static final Word STREAMS = Word.of("STREAMS");
  private static final Word GROUP = Word.of("GROUP");

  private KeyOptions() {}

  static List<KeyArgument> of(CommandSpec spec, Arguments request) {
    return switch (spec.name()) {
      case "set" -> List.of(new KeyArgument(1, set(request)));
      case "bitfield" -> List.of(new KeyArgument(1, bitField(request)));
      case "sort" -> sort(request);
      case "georadius" -> radius(request, 6);
      case "georadiusbymember" -> radius(request, 5);
      case "xread", "xreadgroup" -> streams(request);
      default -> List.of(new KeyArgument(1, KeyUse.READ));
    };
  }

  /**
   * Returns how {@code SET} accesses its key. The command always writes the key. It also reads the
   * key if it has the {@code GET} option or a comparison option such as {@code IFEQ}, because those
   * options reveal the old value.
   */
  private static KeyUse set(Arguments request) {
    for (int i = 3; i < request.count(); i++) {
      if (request.is(i, GET) || request.shortText(i).regionMatches(true, 0, "IF", 0, 2)) {
        return KeyUse.READ_AND_UPDATE;
      }
    }
    return KeyUse.OVERWRITE;
  }

  /**
   * Returns how {@code BITFIELD} accesses its key. The access is read-only if all operations are
   * {@code GET}.
   */
  private static KeyUse bitField(Arguments request) {
    int i = 2;
    while (i < request.count()) {
      int operands = request.is(i, GET) ? 2 : request.is(i, OVERFLOW) ? 1 : 0;
      if (operands == 0 || i + operands >= request.count()) {
        return KeyUse.READ_AND_UPDATE;
      }
      i += 1 + operands;
    }
    return KeyUse.READ;
  }

  /**
   * Returns the keys of {@code XREAD} or {@code XREADGROUP}, which are the first half of the
   * arguments after {@code STREAMS}. The two names after {@code GROUP} are skipped, because a group
   * or consumer may itself be named "streams".
   */
  private static List<KeyArgument> streams(Arguments request) {
    int at = 1;
    while (at < request.count() && !request.is(at, STREAMS)) {
      at += request.is(at, GROUP) ? 3 : 1;
    }
    List<KeyArgument> keys = new ArrayList<>();
    for (int i = 1; i <= (request.count() - 1 - at) / 2; i++) {
      keys.add(new KeyArgument(at + i, KeyUse.READ));
    }
    return keys;
  }

  /**
   * Returns the keys of a radius search: the source key, and the destination key that follows the
   * last {@code STORE} or {@code STOREDIST} option.
   */
  private static List<KeyArgument> radius(Arguments request, int firstOption) {
    int destination = 0;
    for (int i = firstOption; i + 1 < request.count(); i++) {
      if (request.is(i, STORE) || request.is(i, STOREDIST)) {
        destination = ++i;
      }
    }
    KeyArgument source = new KeyArgument(1, KeyUse.READ);
    return destination == 0
        ? List.of(source)
        : List.of(source, new KeyArgument(destination, KeyUse.OVERWRITE));
  }

  /**
   * Returns the keys of {@code SORT}: the source key, and the destination key that follows the last
   * {@code STORE} option. The word "store" is ignored where it is the argument of another option.
   */
  private static List<KeyArgument> sort(Arguments request) {
    List<KeyArgument> keys = new ArrayList<>();
    keys.add(new KeyArgument(1, KeyUse.READ));
    for (int i = 2; i < request.count(); i++) {
      if (request.is(i, LIMIT)) {
        i += 2;
      } else if (request.is(i, GET) || request.is(i, BY)) {
        i++;
      } else if (request.is(i, STORE) && i + 1 < request.count()) {
        keys.subList(1, keys.size()).clear();
        keys.add(new KeyArgument(++i, KeyUse.OVERWRITE));
      }
    }
    return keys;
  }
}
