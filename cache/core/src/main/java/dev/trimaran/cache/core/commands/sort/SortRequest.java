package dev.trimaran.cache.core.commands.sort;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code SORT}.
 *
 * @param by the {@code BY} pattern, which names the keys whose values determine the order; null to
 *     compare the elements themselves
 * @param unsorted whether sorting is skipped, which a client requests with a {@code BY} pattern
 *     that contains no {@code *}
 * @param get the {@code GET} patterns, which name the values to return for each element; empty to
 *     return the elements themselves
 * @param offset the number of elements to skip
 * @param limit the maximum number of elements to return, or a negative value for all
 * @param descending whether to sort in descending order
 * @param alpha whether to compare bytes rather than numbers
 * @param storeArgument the index of the destination key argument, or 0 to reply with the result
 */
record SortRequest(
    byte @Nullable [] by,
    boolean unsorted,
    List<byte[]> get,
    long offset,
    long limit,
    boolean descending,
    boolean alpha,
    int storeArgument) {

  private static final Word ASC = Word.of("ASC");
  private static final Word DESC = Word.of("DESC");
  private static final Word ALPHA = Word.of("ALPHA");
  private static final Word LIMIT = Word.of("LIMIT");
  private static final Word STORE = Word.of("STORE");
  private static final Word BY = Word.of("BY");
  private static final Word GET = Word.of("GET");

  static SortRequest read(Call call, boolean mayStore) {
    return new Parser(call, mayStore).read();
  }

  /** Accumulates the options during parsing. */
  private static final class Parser {
    private final Call call;
    private final boolean mayStore;
    private final List<byte[]> get = new ArrayList<>();
    private byte @Nullable [] by;
    private long offset;
    private long limit = -1;
    private boolean descending;
    private boolean alpha;
    private int storeArgument;

    Parser(Call call, boolean mayStore) {
      this.call = call;
      this.mayStore = mayStore;
    }

    SortRequest read() {
      int at = 2;
      while (at < call.count()) {
        at += option(at);
      }
      boolean unsorted = by != null && indexOf(by, (byte) '*') < 0;
      return new SortRequest(
          by, unsorted, List.copyOf(get), offset, limit, descending, alpha, storeArgument);
    }

    /** Parses one option, and returns the number of arguments consumed. */
    private int option(int at) {
      Arguments args = call.arguments();
      int remaining = call.count() - at - 1;
      if (args.is(at, ASC)) {
        descending = false;
        return 1;
      } else if (args.is(at, DESC)) {
        descending = true;
        return 1;
      } else if (args.is(at, ALPHA)) {
        alpha = true;
        return 1;
      } else if (args.is(at, LIMIT) && remaining >= 2) {
        offset = call.integer(at + 1);
        limit = call.integer(at + 2);
        return 3;
      } else if (mayStore && args.is(at, STORE) && remaining >= 1) {
        storeArgument = at + 1;
        return 2;
      } else if (args.is(at, BY) && remaining >= 1) {
        by = args.copy(at + 1);
        checkPatternAllowed(indexOf(by, (byte) '*') >= 0, "BY");
        return 2;
      } else if (args.is(at, GET) && remaining >= 1) {
        get.add(args.copy(at + 1));
        checkPatternAllowed(true, "GET");
        return 2;
      }
      throw CommandErrors.SYNTAX;
    }

    /**
     * Checks that the user may read all keys. This permission is required because a pattern can
     * refer to any key.
     */
    private void checkPatternAllowed(boolean pattern, String option) {
      if (pattern && !call.session().identity().mayReadAllKeys(mayStore ? "sort" : "sort_ro")) {
        throw new CommandException(
            "ERR " + option + " option of SORT denied due to insufficient ACL permissions.");
      }
    }
  }

  static int indexOf(byte[] bytes, byte wanted) {
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == wanted) {
        return i;
      }
    }
    return -1;
  }
}
