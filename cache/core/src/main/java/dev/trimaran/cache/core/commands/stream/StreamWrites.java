package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import org.jspecify.annotations.Nullable;

/** Implements {@code XADD}, {@code XTRIM}, {@code XDEL} and {@code XSETID}. */
final class StreamWrites {

  private static final Word ENTRIESADDED = Word.of("ENTRIESADDED");
  private static final Word MAXDELETEDID = Word.of("MAXDELETEDID");

  private static final CommandException ZERO_ID =
      new CommandException("ERR The ID specified in XADD must be greater than 0-0");
  private static final CommandException ID_TOO_SMALL =
      new CommandException(
          "ERR The ID specified in XADD is equal or smaller than the target stream top item");
  private static final CommandException EXHAUSTED =
      new CommandException(
          "ERR The stream has exhausted the last possible ID, unable to add more items");
  private static final CommandException TOO_LARGE =
      new CommandException("ERR Elements are too large to be stored");
  private static final CommandException NEGATIVE_ADDED =
      new CommandException("ERR entries_added must be positive");
  private static final CommandException FEWER_ADDED =
      new CommandException(
          "ERR The entries_added specified in XSETID is smaller than the target stream length");

  private final ValueLimits limits;
  private final StreamJournal journal;

  StreamWrites(ValueLimits limits, StreamJournal journal) {
    this.limits = limits;
    this.journal = journal;
  }

  void add(Call call) {
    TrimOptions options = TrimOptions.read(call, true, limits);
    int first = options.idAt() + 1;
    if (call.count() - first < 2 || (call.count() - first) % 2 != 0) {
      throw CommandErrors.wrongNumberOfArguments("xadd");
    }
    if (StreamId.MIN.equals(options.id()) && !options.isSequenceOpen()) {
      throw ZERO_ID;
    }
    StreamValue found = Streams.find(call, 1, Access.WRITE);
    if (found == null && !options.creates()) {
      call.reply().nil();
      return;
    }
    StreamId id = newId(options, found == null ? StreamId.MIN : found.lastId(), call.now());
    if (StreamEntries.bytesOf(call.arguments(), first) > StreamEntries.MAX_BYTES) {
      throw TOO_LARGE;
    }
    StreamValue stream = found == null ? Streams.create(call, 1) : found;
    stream.append(id, call.arguments(), first, limits);
    journal.begin("XADD").argument(call, 1);
    long removed = trim(stream.entries(), options.trim());
    byte[] idText = id.text();
    journal.bytes(idText, 0, idText.length).arguments(call, first).end(call);
    call.reply().bulk(idText);
    Streams.reportChange(call, 1, "xadd");
    if (removed > 0) {
      call.event(call.keys(), KeyEvent.STREAM, "xtrim", 1);
    }
  }

  private static StreamId newId(TrimOptions options, StreamId last, long nowMs) {
    if (last.equals(StreamId.MAX)) {
      throw EXHAUSTED;
    }
    StreamId id = options.id();
    if (id == null) {
      StreamId now = new StreamId(nowMs, 0);
      return now.isAfter(last) ? now : last.next();
    }
    if (options.isSequenceOpen() && id.ms() == last.ms()) {
      // If the sequence number overflows, it wraps to 0 and the ID is rejected below.
      id = new StreamId(id.ms(), last.sequence() + 1);
    }
    if (!id.isAfter(last)) {
      throw ID_TOO_SMALL;
    }
    return id;
  }

  /**
   * Trims the stream, and adds the trim options to the request that is being built for the
   * append-only log.
   *
   * @return the number of entries removed, or -1 if nothing changed
   */
  private long trim(StreamEntries entries, @Nullable Trim trim) {
    long before = entries.length();
    if (trim == null || !entries.trim(trim)) {
      return -1;
    }
    journal.trim(trim, entries, before - entries.length());
    return before - entries.length();
  }

  void trim(Call call) {
    TrimOptions options = TrimOptions.read(call, false, limits);
    StreamValue stream = Streams.find(call, 1, Access.WRITE);
    journal.begin("XTRIM").argument(call, 1);
    long removed = stream == null ? -1 : trim(stream.entries(), options.trim());
    call.reply().integer(Math.max(0, removed));
    if (removed < 0) {
      journal.discard();
      return;
    }
    journal.end(call);
    if (removed > 0) {
      Streams.reportChange(call, 1, "xtrim");
      call.dirty(removed - 1);
    } else {
      Streams.touch(call, 1);
      call.dirty(1);
    }
  }

  void delete(Call call) {
    StreamValue stream = Streams.find(call, 1, Access.WRITE);
    long deleted = 0;
    if (stream != null) {
      for (StreamId id : IdArguments.ids(call, 2)) {
        deleted += stream.delete(id) ? 1 : 0;
      }
    }
    call.reply().integer(deleted);
    if (deleted > 0) {
      Streams.reportChange(call, 1, "xdel");
      call.dirty(deleted - 1);
    }
  }

  void setId(Call call) {
    StreamId id = IdArguments.id(call, 2);
    StreamId maxDeleted = StreamId.MIN;
    long added = -1;
    for (int i = 3; i < call.count(); i += 2) {
      boolean hasValue = i + 1 < call.count();
      if (hasValue && call.arguments().is(i, ENTRIESADDED)) {
        added = call.integer(i + 1);
        if (added < 0) {
          throw NEGATIVE_ADDED;
        }
      } else if (hasValue && call.arguments().is(i, MAXDELETEDID)) {
        maxDeleted = IdArguments.id(call, i + 1);
        requireAtLeast(id, maxDeleted, "the provided max_deleted_entry_id");
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    StreamValue stream = Streams.require(call, 1, Access.WRITE);
    requireAtLeast(id, stream.entries().lastEntryId(), "the target stream top item");
    if (added >= 0 && added < stream.entries().length()) {
      throw FEWER_ADDED;
    }
    stream.setMetadata(
        id,
        maxDeleted.equals(StreamId.MIN) ? stream.maxDeletedId() : maxDeleted,
        added < 0 ? stream.entriesAdded() : added);
    stream.groups().forEach(stream::limitEntriesRead);
    call.reply().ok();
    Streams.metadataChanged(call, 1, "xsetid");
  }

  private static void requireAtLeast(StreamId id, StreamId min, String description) {
    if (min.isAfter(id)) {
      throw new CommandException("ERR The ID specified in XSETID is smaller than " + description);
    }
  }
}
