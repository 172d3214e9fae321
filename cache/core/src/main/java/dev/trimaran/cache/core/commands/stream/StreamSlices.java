package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.RequestBuilder;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts a stream to ordinary requests, one slice at a time. The stream must not be modified
 * between two slices.
 *
 * <p>The order of the phases follows from two rules of the commands: {@code XADD} accepts only
 * increasing IDs, and {@code XCLAIM} makes an ID pending only if the stream has that entry. An ID
 * can be pending although its entry has been deleted or trimmed. Such IDs are therefore restored
 * first, while the stream is still empty, each with a placeholder entry that is trimmed at once.
 */
public final class StreamSlices {

  private enum Phase {
    CREATE,
    GROUPS,
    PENDING_WITHOUT_ENTRY,
    ENTRIES,
    PENDING_WITH_ENTRY,
    SEEN_TIMES,
    METADATA,
    DONE
  }

  private final StreamValue stream;
  private final StreamCursor entries;
  private final View view = new View();
  private Phase phase = Phase.CREATE;

  // The position within a phase that visits the consumer groups.
  private Iterator<ConsumerGroup> groups = Collections.emptyIterator();
  private @Nullable ConsumerGroup group;
  private Iterator<GroupConsumer> consumers = Collections.emptyIterator();
  private @Nullable PendingEntry pending;

  /** Starts the conversion of a stream for which {@link #supports} is true. */
  public StreamSlices(StreamValue stream) {
    this.stream = stream;
    entries = stream.entries().range(StreamId.MIN, StreamId.MAX, false);
  }

  /**
   * Returns whether commands can recreate a stream. Only {@code RESTORE} and an extreme {@code
   * XSETID} can produce a stream for which they cannot: one with the ID 0-0 or with an impossible
   * count of added entries.
   */
  public static boolean supports(StreamValue stream) {
    return stream.entriesAdded() >= stream.entries().length()
        && stream.entriesAdded() < Long.MAX_VALUE / 2
        && stream.entries().find(StreamId.MIN) == null
        && stream.groups().stream().allMatch(each -> each.pending(StreamId.MIN) == null);
  }

  /** Writes the next slice. Returns whether more slices follow. */
  public boolean write(RequestBuilder out) {
    while (phase != Phase.DONE && out.hasRoom()) {
      boolean continues =
          switch (phase) {
            case CREATE -> create(out);
            case GROUPS, SEEN_TIMES -> nextGroupOrConsumer(out);
            case PENDING_WITHOUT_ENTRY, PENDING_WITH_ENTRY -> nextPending(out);
            case ENTRIES -> nextEntry(out);
            case METADATA -> metadata(out);
            case DONE -> false;
          };
      if (!continues) {
        phase = Phase.values()[phase.ordinal() + 1];
        groups = stream.groups().iterator();
      }
    }
    return phase != Phase.DONE;
  }

  /** Sets the count of added entries first, because it caps each group's count of entries read. */
  private boolean create(RequestBuilder out) {
    out.begin("XADD").word("MAXLEN").number(0).word("0-1").word("").word("").end();
    out.begin("XSETID").word("0-0").word("ENTRIESADDED").number(stream.entriesAdded()).end();
    return false;
  }

  /** Visits the consumers twice, because restoring a pending entry marks its consumer as seen. */
  private boolean nextGroupOrConsumer(RequestBuilder out) {
    if (consumers.hasNext()) {
      // No entry has the ID 0-0, so this creates the consumer and only sets the time it was seen.
      GroupConsumer consumer = consumers.next();
      claim(out, consumer, StreamId.MIN, consumer.seenMs()).end();
      return true;
    }
    if (!groups.hasNext()) {
      return false;
    }
    ConsumerGroup next = groups.next();
    group = next;
    consumers = next.consumers().iterator();
    if (phase == Phase.GROUPS) {
      out.begin("XGROUP", "CREATE").add(next.name().bytes()).add(next.lastId().text());
      out.word("ENTRIESREAD").number(next.entriesRead()).end();
    }
    return true;
  }

  private boolean nextPending(RequestBuilder out) {
    out.skip();
    PendingEntry entry = pending;
    if (entry == null) {
      if (!groups.hasNext()) {
        return false;
      }
      group = groups.next();
      pending = group().pendingFrom(StreamId.MIN);
      return true;
    }
    boolean hasEntry = stream.entries().find(entry.id()) != null;
    if (hasEntry && phase == Phase.PENDING_WITH_ENTRY) {
      makePending(out, entry);
    } else if (!hasEntry && phase == Phase.PENDING_WITHOUT_ENTRY) {
      out.begin("XADD").add(entry.id().text()).word("").word("").end();
      makePending(out, entry);
      out.begin("XTRIM").word("MAXLEN").number(0).end();
      out.begin("XSETID").word("0-0").end();
    }
    pending = entry.id().equals(StreamId.MAX) ? null : group().pendingFrom(entry.id().next());
    return true;
  }

  private void makePending(RequestBuilder out, PendingEntry entry) {
    claim(out, entry.consumer(), entry.id(), entry.deliveredMs());
    out.word("RETRYCOUNT").number(entry.deliveries()).word("FORCE").end();
  }

  private RequestBuilder claim(RequestBuilder out, GroupConsumer consumer, StreamId id, long atMs) {
    out.begin("XCLAIM").add(group().name().bytes()).add(consumer.name().bytes()).number(0);
    return out.add(id.text()).word("DELIVEREDAT").number(Math.max(0, atMs)).word("JUSTID");
  }

  private ConsumerGroup group() {
    return Objects.requireNonNull(group, "no consumer group has been selected");
  }

  private boolean nextEntry(RequestBuilder out) {
    if (!entries.next()) {
      return false;
    }
    out.begin("XADD").add(entries.entry().id().text());
    entries.entry().forEachString(view, out::add);
    out.end();
    return true;
  }

  /** Takes two requests, because one cannot set a last ID below the highest deleted ID. */
  private boolean metadata(RequestBuilder out) {
    out.begin("XSETID").add(StreamId.MAX.text());
    out.word("MAXDELETEDID").add(stream.maxDeletedId().text()).end();
    out.begin("XSETID").add(stream.lastId().text());
    out.word("ENTRIESADDED").number(stream.entriesAdded()).end();
    return false;
  }
}
