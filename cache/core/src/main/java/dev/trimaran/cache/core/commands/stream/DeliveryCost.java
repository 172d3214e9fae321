package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * Measures the deliveries of a command before the command changes a consumer group. A short request
 * can make a whole stream pending, and each delivery is also journaled and returned. The methods
 * throw the {@code OOM} error if the memory does not fit.
 */
final class DeliveryCost {

  /** The rows of a pending entry in two tables, or the temporary objects of a redelivery. */
  private static final int PENDING_BYTES = 80;

  /** The typical size of an ID with its framing, in a change record. */
  private static final int ID_BYTES = 24;

  /** The maximum size of an entry without its fields, in a reply. */
  private static final int ENTRY_BYTES = 64;

  /** The size of a change record without its key, names and IDs. */
  private static final int RECORD_BYTES = 80;

  /** The memory of a {@link GroupUpdate} and of a new consumer, without its name. */
  private static final int CONSUMER_BYTES = 512;

  private final Call call;
  private final View view = new View();
  private long replyBytes;
  private long recordBytes;
  private long previousDeliveries;
  private int idsInRecord;

  DeliveryCost(Call call) {
    this.call = call;
  }

  /** Starts a stream. The argument after the group's name must be the consumer's name. */
  void beginStream(int key, int groupAt) {
    Arguments request = call.arguments();
    recordBytes =
        (long) RECORD_BYTES
            + request.length(key)
            + request.length(groupAt)
            + request.length(groupAt + 1);
    idsInRecord = GroupUpdate.MAX_IDS;
    replyBytes += ENTRY_BYTES + request.length(key);
    call.memory().reserve(CONSUMER_BYTES + Bytes.padded(request.length(groupAt + 1)));
    call.memory().reserveJournal(2 * recordBytes); // The new consumer, and the group's position.
  }

  /** Counts a delivery. Consecutive entries with the same delivery count share a record. */
  void addDelivery(long deliveries) {
    if (idsInRecord == GroupUpdate.MAX_IDS || deliveries != previousDeliveries) {
      call.memory().reserveJournal(recordBytes);
      previousDeliveries = deliveries;
      idsInRecord = 0;
    }
    idsInRecord++;
    call.memory().reserve(PENDING_BYTES);
    call.memory().reserveJournal(ID_BYTES);
  }

  /** Counts the claim or redelivery of an entry, which is null if it has been deleted. */
  void addClaim(@Nullable ChunkReader entry, long deliveries, boolean idOnly) {
    if (entry == null) {
      call.memory().reserveJournal(recordBytes);
    }
    addDelivery(deliveries);
    addReply(idOnly ? null : entry);
  }

  /** Counts an entry of the reply, or only an ID if the entry is null. */
  void addReply(@Nullable ChunkReader entry) {
    replyBytes += ENTRY_BYTES;
    if (entry != null) {
      entry.forEachString(view, text -> replyBytes += Call.bulkBytes(text.length()));
    }
  }

  void checkReply() {
    call.checkReply(replyBytes);
  }
}
