package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Name;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes that one command makes to a consumer group on behalf of a consumer. Commands that
 * read or claim entries modify a group only through this class, which ensures that every change is
 * <i>journaled</i>, that is, written to the append-only log and to replicas. Consecutive deliveries
 * with the same time and delivery count are journaled as one request.
 */
final class GroupUpdate {

  /** The maximum number of IDs in one journaled request. */
  static final int MAX_IDS = 1000;

  private final Call call;
  private final StreamJournal journal;
  private final int key;
  private final ConsumerGroup group;
  private final Name consumerName;
  private final StreamId lastIdBefore;

  /**
   * Deliveries that have not been journaled yet. They all have the same consumer, delivery time and
   * delivery count.
   */
  private final List<PendingEntry> delivered = new ArrayList<>();

  private final GroupConsumer consumer;
  private final boolean createdConsumer;
  private long changes;

  /**
   * Starts an update. Creates the consumer if necessary, and sets its last-seen time to the current
   * time.
   */
  GroupUpdate(Call call, StreamJournal journal, GroupAtKey found, Name consumerName) {
    this.call = call;
    this.journal = journal;
    this.consumerName = consumerName;
    key = found.key();
    group = found.group();
    lastIdBefore = group.lastId();
    GroupConsumer existing = group.consumer(consumerName);
    createdConsumer = existing == null;
    consumer = existing == null ? group.addConsumer(consumerName, call.now()) : existing;
    consumer.markSeen(call.now());
    if (createdConsumer) {
      changes++;
      journal.begin("XGROUP").word("CREATECONSUMER").argument(call, key);
      journal.name(group.name()).name(consumerName).end(call);
    }
  }

  GroupConsumer consumer() {
    return consumer;
  }

  /**
   * Records that an existing stream entry was delivered to the consumer. The entry stays pending
   * until it is acknowledged.
   */
  void deliver(StreamId id, long deliveredMs, long deliveries) {
    PendingEntry entry = new PendingEntry(id, consumer, deliveredMs, deliveries);
    group.assign(entry);
    changes++;
    if (!delivered.isEmpty()
        && (delivered.size() == MAX_IDS
            || delivered.getFirst().deliveredMs() != deliveredMs
            || delivered.getFirst().deliveries() != deliveries)) {
      journalDeliveries();
    }
    delivered.add(entry);
  }

  /** Removes an ID from the pending entries, because its entry has been deleted from the stream. */
  void removeDeleted(StreamId id) {
    if (group.acknowledge(id)) {
      changes++;
      journal.begin("XACK").argument(call, key).name(group.name()).id(id).end(call);
    }
  }

  /**
   * Completes the update. Journals the remaining deliveries and any change to the group's last
   * delivered ID, and updates the version of the stream's key.
   */
  void finish() {
    journalDeliveries();
    if (!group.lastId().equals(lastIdBefore)) {
      changes++;
      journal.position("SETID", call, key, group).end(call);
    }
    if (changes > 0) {
      call.dirty(changes);
      Streams.touch(call, key);
    }
  }

  /**
   * Publishes the keyspace events. This method must be called after the reply is complete, because
   * the client may itself subscribe to the events, and an event message must not appear in the
   * middle of its reply.
   */
  void publishEvents() {
    if (createdConsumer) {
      call.event(call.keys(), KeyEvent.STREAM, "xgroup-createconsumer", key);
    }
  }

  private void journalDeliveries() {
    if (delivered.isEmpty()) {
      return;
    }
    journal.begin("XCLAIM").argument(call, key).name(group.name()).name(consumerName).number(0);
    delivered.forEach(entry -> journal.id(entry.id()));
    journal.word("DELIVEREDAT").number(delivered.getFirst().deliveredMs());
    journal.word("RETRYCOUNT").number(delivered.getFirst().deliveries());
    journal.word("FORCE").word("JUSTID").end(call);
    delivered.clear();
  }
}
