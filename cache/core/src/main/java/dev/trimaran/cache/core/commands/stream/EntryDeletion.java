package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code XDELEX} or {@code XACKDEL}, which delete entries with regard to the consumer
 * groups. With {@code KEEPREF}, the default, a deleted entry stays pending. {@code DELREF}
 * acknowledges it in all groups. {@code ACKED} deletes it only if all groups have read and
 * acknowledged it. The changes are journaled as {@code XACK} and {@code XDEL}.
 */
final class EntryDeletion {

  private static final Word KEEPREF = Word.of("KEEPREF");
  private static final Word DELREF = Word.of("DELREF");
  private static final Word ACKED = Word.of("ACKED");
  private static final Word IDS = Word.of("IDS");
  private static final CommandException BAD_COUNT =
      new CommandException("ERR Number of IDs must be a positive integer");
  private static final CommandException TOO_FEW_IDS =
      new CommandException("ERR The `numids` parameter must match the number of arguments");

  // The replies for an ID.
  private static final int NOT_FOUND = -1;
  private static final int DELETED = 1;
  private static final int STILL_NEEDED = 2;

  /** The maximum size of an ID with its framing, in a change record. */
  private static final int ID_BYTES = 48;

  private final Call call;
  private final StreamJournal journal;
  private final Map<Name, List<StreamId>> acknowledged = new LinkedHashMap<>();
  private final List<StreamId> deleted = new ArrayList<>();
  private @Nullable Word mode;
  private int firstId;
  private int idCount;

  EntryDeletion(Call call, StreamJournal journal) {
    this.call = call;
    this.journal = journal;
  }

  /** Runs {@code XACKDEL} if {@code hasGroup} is true, and otherwise {@code XDELEX}. */
  void run(boolean hasGroup) {
    StreamValue stream = Streams.find(call, 1, hasGroup ? Access.READ : Access.WRITE);
    readOptions(hasGroup ? 3 : 2);
    ConsumerGroup group =
        stream != null && hasGroup ? stream.group(Name.of(call.arguments(), 2)) : null;
    if (stream == null || (hasGroup && group == null)) {
      call.reply().array(idCount);
      IntStream.range(0, idCount).forEach(_ -> call.reply().integer(NOT_FOUND));
      return;
    }
    List<StreamId> ids =
        IntStream.range(firstId, firstId + idCount).mapToObj(i -> IdArguments.id(call, i)).toList();
    if (DELREF.equals(mode)) {
      stream.groups().forEach(each -> reserveAcknowledgments(each, ids));
    }
    call.reply().array(idCount);
    ids.forEach(id -> call.reply().integer(delete(stream, group, id)));
    reportChanges();
  }

  private void readOptions(int first) {
    for (int i = first; i < call.count(); i++) {
      if (call.arguments().is(i, IDS) && i + 1 < call.count()) {
        long count = call.integer(i + 1, BAD_COUNT);
        firstId = i + 2;
        if (count < 1 || count > call.count() - firstId) {
          throw count < 1 ? BAD_COUNT : TOO_FEW_IDS;
        }
        idCount = (int) count;
        i = firstId + idCount - 1;
      } else {
        mode = readMode(i);
      }
    }
    if (idCount == 0) {
      throw new CommandException("ERR IDS option is required");
    }
  }

  private Word readMode(int index) {
    for (Word word : List.of(KEEPREF, DELREF, ACKED)) {
      if (mode == null && call.arguments().is(index, word)) {
        return word;
      }
    }
    throw CommandErrors.SYNTAX;
  }

  /** Each group gets a change record, so the records can be far larger than the request. */
  private void reserveAcknowledgments(ConsumerGroup group, List<StreamId> ids) {
    long count = ids.stream().filter(id -> group.pending(id) != null).count();
    if (count > 0) {
      long names = (long) call.arguments().length(1) + group.name().bytes().length;
      call.memory().reserveJournal(names + ID_BYTES * (count + 1));
    }
  }

  /** {@code XACKDEL} reports an entry as deleted even if another command has deleted it before. */
  private int delete(StreamValue stream, @Nullable ConsumerGroup group, StreamId id) {
    if (group != null && !acknowledge(group, id)) {
      return NOT_FOUND;
    }
    if (DELREF.equals(mode)) {
      stream.groups().forEach(each -> acknowledge(each, id));
    } else if (ACKED.equals(mode)
        && stream.groups().stream()
            .anyMatch(each -> id.isAfter(each.lastId()) || each.pending(id) != null)) {
      return STILL_NEEDED;
    }
    boolean existed = stream.delete(id);
    if (existed) {
      deleted.add(id);
    }
    return existed || group != null ? DELETED : NOT_FOUND;
  }

  private boolean acknowledge(ConsumerGroup group, StreamId id) {
    boolean wasPending = group.acknowledge(id);
    if (wasPending) {
      acknowledged.computeIfAbsent(group.name(), _ -> new ArrayList<>()).add(id);
    }
    return wasPending;
  }

  private void reportChanges() {
    acknowledged.forEach((group, ids) -> {
      journal.begin("XACK").argument(call, 1).name(group);
      ids.forEach(journal::id);
      journal.end(call);
      call.dirty(ids.size());
    });
    if (!deleted.isEmpty()) {
      journal.begin("XDEL").argument(call, 1);
      deleted.forEach(journal::id);
      journal.end(call);
      Streams.reportChange(call, 1, "xdel");
      call.dirty(deleted.size() - 1L);
    } else if (!acknowledged.isEmpty()) {
      Streams.touch(call, 1);
    }
  }
}
