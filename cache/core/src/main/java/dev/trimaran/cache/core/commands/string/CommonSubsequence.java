package dev.trimaran.cache.core.commands.string;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Implements {@code LCS}, which finds the longest common subsequence of two strings by dynamic
 * programming over their prefixes. The implementation reproduces a quirk of Redis: if two matching
 * ranges are adjacent in one string but not in the other, the second range is reported without its
 * last byte.
 */
final class CommonSubsequence {

  /** The maximum number of cells in the dynamic programming table. Each cell takes one bit. */
  private static final long MAX_CELLS = 64L << 20;

  private static final Word IDX = Word.of("IDX");
  private static final Word LEN = Word.of("LEN");
  private static final Word WITHMATCHLEN = Word.of("WITHMATCHLEN");
  private static final Word MINMATCHLEN = Word.of("MINMATCHLEN");
  private static final CommandException NOT_STRINGS =
      new CommandException("ERR The specified keys must contain string values");
  private static final CommandException LEN_WITH_IDX =
      new CommandException("ERR If you want both the length and indexes, please just use IDX.");
  private static final CommandException TOO_LARGE =
      new CommandException(
          "ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");

  /** The options that determine what the reply contains. */
  private record Options(
      boolean ranges, boolean length, boolean withMatchLength, long minMatchLength) {}

  /**
   * A sequence of consecutive bytes that occurs in both strings. The record holds its first and
   * last position in each string.
   */
  private record Match(int from, int to, int otherFrom, int otherTo) {
    int length() {
      return to - from + 1;
    }
  }

  void run(Call call) {
    byte[] one = string(call, 1);
    byte[] other = string(call, 2);
    Options options = options(call);
    if (options.ranges() && options.length()) {
      throw LEN_WITH_IDX;
    }
    if ((one.length + 1L) * (other.length + 1L) > MAX_CELLS) {
      throw TOO_LARGE;
    }
    int cells = one.length * other.length;
    call.memory().reserve(cells / Byte.SIZE + (long) Integer.BYTES * other.length);
    BitSet table = new BitSet(cells);
    int length = fill(table, one, other);
    Reply reply = call.reply();
    if (options.length()) {
      reply.integer(length);
      return;
    }
    byte[] common = new byte[length];
    List<Match> matches = backtrack(one, other, table, common);
    if (!options.ranges()) {
      reply.bulk(common);
      return;
    }
    matches.removeIf(match -> match.length() < options.minMatchLength());
    reply.map(2);
    reply.bulk("matches");
    reply.array(matches.size());
    matches.forEach(match -> reply(reply, match, options.withMatchLength()));
    reply.bulk("len");
    reply.integer(length);
  }

  private static void reply(Reply reply, Match match, boolean length) {
    reply.array(length ? 3 : 2);
    reply.array(2);
    reply.integer(match.from());
    reply.integer(match.to());
    reply.array(2);
    reply.integer(match.otherFrom());
    reply.integer(match.otherTo());
    if (length) {
      reply.integer(match.length());
    }
  }

  private static byte[] string(Call call, int key) {
    Keyspace keys = call.keys();
    long handle = call.find(key, Access.READ);
    if (handle == Keyspace.ABSENT) {
      return new byte[0];
    }
    if (keys.type(handle) != ValueType.STRING) {
      throw NOT_STRINGS;
    }
    int offset = keys.offset(handle);
    return call.memory().copy(new View().of(keys.array(handle), offset, keys.length(handle)));
  }

  private static Options options(Call call) {
    boolean ranges = false;
    boolean length = false;
    boolean withMatchLength = false;
    long minMatchLength = 0;
    for (int i = 3; i < call.count(); i++) {
      if (call.arguments().is(i, IDX)) {
        ranges = true;
      } else if (call.arguments().is(i, LEN)) {
        length = true;
      } else if (call.arguments().is(i, WITHMATCHLEN)) {
        withMatchLength = true;
      } else if (call.arguments().is(i, MINMATCHLEN) && i + 1 < call.count()) {
        minMatchLength = call.integer(++i);
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    return new Options(ranges, length, withMatchLength, minMatchLength);
  }

  /**
   * Returns the length of the longest common subsequence. The lengths for the prefixes are kept for
   * only one row. For each pair of different bytes, the table records whether dropping the byte of
   * the first string leaves the longer subsequence, which is all that backtracking needs.
   */
  private static int fill(BitSet table, byte[] one, byte[] other) {
    int[] row = new int[other.length + 1];
    for (int i = 0; i < one.length; i++) {
      int diagonal = 0;
      for (int j = 0; j < other.length; j++) {
        int above = row[j + 1];
        if (one[i] == other[j]) {
          row[j + 1] = diagonal + 1;
        } else if (above > row[j]) {
          table.set(i * other.length + j);
        } else {
          row[j + 1] = row[j];
        }
        diagonal = above;
      }
    }
    return row[other.length];
  }

  /**
   * Backtracks through the table and writes the longest common subsequence into {@code common}.
   * Returns the matching ranges from last to first.
   */
  private static List<Match> backtrack(byte[] one, byte[] other, BitSet table, byte[] common) {
    List<Match> matches = new ArrayList<>();

    int remaining = common.length;
    Match open = null;
    for (int i = one.length, j = other.length; i > 0 && j > 0; ) {
      boolean ends = open != null;
      if (one[i - 1] == other[j - 1]) {
        common[--remaining] = one[i - 1];
        if (open == null) {
          open = new Match(i - 1, i - 1, j - 1, j - 1);
          ends = false;
        } else if (open.from() == i && open.otherFrom() == j) {
          open = new Match(i - 1, open.to(), j - 1, open.otherTo());
          ends = false;
        }
        ends |= open.from() == 0 || open.otherFrom() == 0;
        i--;
        j--;
      } else if (table.get((i - 1) * other.length + j - 1)) {
        i--;
      } else {
        j--;
      }
      if (ends && open != null) {
        matches.add(open);
        open = null;
      }
    }
    return matches;
  }
}
