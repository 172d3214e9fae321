package dev.trimaran.cache.core.commands.list;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.packed.View;

/** The list commands that access elements by index or by value. */
final class ListElements {

  private static final Word BEFORE = Word.of("BEFORE");
  private static final Word AFTER = Word.of("AFTER");
  private static final Word RANK = Word.of("RANK");
  private static final Word COUNT = Word.of("COUNT");
  private static final Word MAXLEN = Word.of("MAXLEN");
  private static final CommandException RANK_ZERO =
      new CommandException(
          "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or"
              + " use negative to start from the end of the list");
  private static final CommandException COUNT_NEGATIVE =
      new CommandException("ERR COUNT can't be negative");
  private static final CommandException MAXLEN_NEGATIVE =
      new CommandException("ERR MAXLEN can't be negative");

  void length(Call call) {
    ListValue list = Lists.find(call, 1, Access.READ);
    call.reply().integer(list == null ? 0 : list.size());
  }

  void range(Call call) {
    long from = call.integer(2);
    long to = call.integer(3);
    ListValue list = Lists.find(call, 1, Access.READ);
    int size = list == null ? 0 : list.size();
    long first = from < 0 ? Math.max(0, size + from) : from;
    long last = Math.min(size - 1L, to < 0 ? size + to : to);
    if (list == null || first > last) {
      call.reply().array(0);
      return;
    }
    int count = (int) (last - first + 1);
    call.reply().array(count);
    ListValue.Cursor cursor = list.cursor((int) first, true);
    View element = new View();
    for (int i = 0; i < count; i++) {
      Lists.reply(call, cursor.view(element));
      cursor.advance();
    }
  }

  void index(Call call) {
    ListValue list = Lists.find(call, 1, Access.READ);
    if (list == null) {
      call.reply().nil();
      return;
    }
    ListValue.Cursor cursor = list.cursor(indexOf(call.integer(2), list.size()), true);
    if (cursor.isValid()) {
      Lists.reply(call, cursor.view(new View()));
    } else {
      call.reply().nil();
    }
  }

  private static int indexOf(long requestedIndex, int size) {
    long index = requestedIndex < 0 ? size + requestedIndex : requestedIndex;
    return index < 0 || index >= size ? -1 : (int) index;
  }

  void set(Call call) {
    ListValue list = Lists.find(call, 1, Access.WRITE);
    if (list == null) {
      throw CommandErrors.NO_SUCH_KEY;
    }
    ListValue.Cursor cursor = list.cursor(indexOf(call.integer(2), list.size()), true);
    if (!cursor.isValid()) {
      throw CommandErrors.INDEX_OUT_OF_RANGE;
    }
    call.memory().reserve(cursor.chunkBytes());
    cursor.replace(new View().of(call.arguments(), 3));
    Lists.reportChange(call, 1, "lset", list);
    call.reply().ok();
  }

  void remove(Call call) {
    View wanted = new View();
    long requested = call.integer(2);
    ListValue list = Lists.find(call, 1, Access.WRITE);
    if (list == null) {
      call.reply().integer(0);
      return;
    }
    wanted.of(call.arguments(), 3);
    boolean forward = requested >= 0;
    long max = requested == 0 || requested == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(requested);
    ListValue.Cursor cursor = list.cursor(forward ? 0 : list.size() - 1, forward);
    int removed = 0;
    while (cursor.isValid() && removed < max) {
      if (cursor.matches(wanted)) {
        cursor.remove();
        removed++;
      } else {
        cursor.advance();
      }
    }
    if (removed > 0) {
      call.dirty(removed - 1L);
      Lists.reportChange(call, 1, "lrem", list);
    }
    call.reply().integer(removed);
  }

  void trim(Call call) {
    long from = call.integer(2);
    long to = call.integer(3);
    ListValue list = Lists.find(call, 1, Access.WRITE);
    if (list != null) {
      int size = list.size();
      long first = from < 0 ? Math.max(0, size + from) : from;
      long last = Math.min(size - 1L, to < 0 ? size + to : to);
      if (first > last) {
        list.trim(0, -1);
      } else {
        list.trim((int) first, (int) last);
      }
      Lists.reportChange(call, 1, "ltrim", list);
    }
    call.reply().ok();
  }

  void insert(Call call) {
    View wanted = new View();
    boolean before = call.arguments().is(2, BEFORE);
    if (!before && !call.arguments().is(2, AFTER)) {
      throw CommandErrors.SYNTAX;
    }
    ListValue list = Lists.find(call, 1, Access.WRITE);
    if (list == null) {
      call.reply().integer(0);
      return;
    }
    wanted.of(call.arguments(), 3);
    ListValue.Cursor cursor = list.cursor(0, true);
    while (cursor.isValid() && !cursor.matches(wanted)) {
      cursor.advance();
    }
    if (!cursor.isValid()) {
      call.reply().integer(-1);
      return;
    }
    call.memory().reserve(2 * cursor.chunkBytes()); // The chunk may grow and then split.
    cursor.insert(before, wanted.of(call.arguments(), 4));
    Lists.reportChange(call, 1, "linsert", list);
    call.reply().integer(list.size());
  }

  void positions(Call call) {
    long rank = 1;
    long count = -1;
    long maxCompared = 0;
    for (int i = 3; i < call.count(); i += 2) {
      if (i + 1 >= call.count()) {
        throw CommandErrors.SYNTAX;
      } else if (call.arguments().is(i, RANK)) {
        rank = call.integer(i + 1);
        if (rank == 0) {
          throw RANK_ZERO;
        }
      } else if (call.arguments().is(i, COUNT)) {
        count = Lists.integerAtLeast(call, i + 1, 0, COUNT_NEGATIVE);
      } else if (call.arguments().is(i, MAXLEN)) {
        maxCompared = Lists.integerAtLeast(call, i + 1, 0, MAXLEN_NEGATIVE);
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    ListValue list = Lists.find(call, 1, Access.READ);
    int mark = call.reply().length();
    int matches = list == null ? 0 : search(call, list, rank, count, maxCompared);
    if (count >= 0) {
      call.reply().arrayFrom(mark, matches);
    } else if (matches == 0) {
      call.reply().nil();
    }
  }

  /**
   * Searches the list for {@code LPOS}. Writes the index of each reported match to the reply, and
   * returns the number of indexes written.
   */
  private int search(Call call, ListValue list, long rank, long count, long maxCompared) {
    View wanted = new View();
    wanted.of(call.arguments(), 2);
    boolean forward = rank > 0;
    // A rank of Long.MIN_VALUE cannot be negated. Like Redis, treat it as -1, the last match.
    long skip = rank == Long.MIN_VALUE ? 0 : Math.abs(rank) - 1;
    long max = count < 0 ? 1 : count == 0 ? Long.MAX_VALUE : count;
    int index = forward ? 0 : list.size() - 1;
    int matches = 0;
    long compared = 0;
    ListValue.Cursor cursor = list.cursor(index, forward);
    while (cursor.isValid() && matches < max && (maxCompared == 0 || compared < maxCompared)) {
      if (cursor.matches(wanted)) {
        if (skip == 0) {
          call.reply().integer(index);
          matches++;
        } else {
          skip--;
        }
      }
      compared++;
      index += forward ? 1 : -1;
      cursor.advance();
    }
    return matches;
  }
}
