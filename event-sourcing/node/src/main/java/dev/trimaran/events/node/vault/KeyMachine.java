package dev.trimaran.events.node.vault;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.TextSizes;
import dev.trimaran.raft.node.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of the key store, which holds the keys that encrypt personal data. Each key
 * belongs to a <em>subject</em>, the person whom the data is about, and is stored <em>wrapped</em>
 * (encrypted with a master key). The state machine also remembers the ids of deleted keys.
 *
 * <p>A subject normally has one key. After a restore from a backup, a subject can have several: the
 * keys imported from the original cluster, and a key that this cluster generated before the import.
 */
final class KeyMachine implements StateMachine {

  /** The size of a snapshot chunk. Each chunk is prefixed with its length. */
  private static final int CHUNK_BYTES = 64 << 10;

  /** The memory of a key without its subject's name, including its part of a snapshot. */
  private static final int KEY_BYTES = 240;

  private static final int DELETED_KEY_BYTES = 80;
  private static final int ERASED_SUBJECT_BYTES = 48;

  private final int maxKeys;
  private final LongConsumer onSize;
  private final Runnable onDeleted;

  /**
   * Each subject's keys. The first key encrypts new events, and any others are used only for
   * decryption. The lists are never empty.
   */
  private final Map<String, List<WrappedKey>> keys = new ConcurrentHashMap<>();

  private final Set<KeyId> deletedKeys = ConcurrentHashMap.newKeySet();

  /**
   * All subjects whose data was ever erased, including subjects that had no key at the time. A
   * subject stays in this set even if it is later assigned a new key.
   */
  private final Set<String> erasedSubjects = ConcurrentHashMap.newKeySet();

  /** The total number of keys. Only the thread that applies commands accesses this field. */
  private int count;

  private long heapBytes;

  /**
   * Creates an empty state machine.
   *
   * @param onDeleted called when a deleted key must be purged from the disk
   */
  KeyMachine(int maxKeys, Runnable onDeleted) {
    this(maxKeys, onDeleted, bytes -> {});
  }

  /** Creates a state machine that reports its memory to {@code onSize}. */
  KeyMachine(int maxKeys, Runnable onDeleted, LongConsumer onSize) {
    this.onSize = onSize;
    this.maxKeys = maxKeys;
    this.onDeleted = onDeleted;
  }

  static long keyBytes(String subject) {
    return KEY_BYTES + TextSizes.of(subject);
  }

  /** Returns the memory that an erasure adds. This method is thread-safe. */
  long erasureBytes(String subject) {
    return keys.containsKey(subject) || erasedSubjects.contains(subject)
        ? 0
        : ERASED_SUBJECT_BYTES + TextSizes.of(subject);
  }

  @Override
  public void batchApplied(long index) {
    onSize.accept(heapBytes);
  }

  private void addErased(String subject) {
    if (erasedSubjects.add(subject)) {
      heapBytes += ERASED_SUBJECT_BYTES + TextSizes.of(subject);
    }
  }

  private void addDeleted(KeyId id) {
    if (deletedKeys.add(id)) {
      heapBytes += DELETED_KEY_BYTES;
    }
  }

  /**
   * Like {@link #all}, but without a copy. The view contains every key that exists throughout an
   * iteration.
   */
  Iterable<Map.Entry<String, WrappedKey>> view() {
    return () ->
        keys.entrySet().stream()
            .flatMap(each -> each.getValue().stream().map(key -> Map.entry(each.getKey(), key)))
            .iterator();
  }

  /**
   * Returns the key that encrypts a subject's new events, or null if this node knows no key for the
   * subject. This method is thread-safe.
   */
  @Nullable WrappedKey key(String subject) {
    List<WrappedKey> all = keys.get(subject);
    return all == null ? null : all.getFirst();
  }

  /**
   * Returns the subject's key with the given id, or null if there is none. This method is
   * thread-safe.
   */
  @Nullable WrappedKey key(String subject, KeyId id) {
    for (WrappedKey key : keys.getOrDefault(subject, List.of())) {
      if (key.id().equals(id)) {
        return key;
      }
    }
    return null;
  }

  /** Returns whether a key has been permanently deleted. This method is thread-safe. */
  boolean isDeleted(KeyId id) {
    return deletedKeys.contains(id);
  }

  /** Returns whether any key has ever been deleted. This method is thread-safe. */
  boolean hasDeletedKeys() {
    return !deletedKeys.isEmpty();
  }

  /**
   * Returns all keys with their subjects. For each subject, the key that encrypts new events comes
   * first. This method is thread-safe.
   */
  List<Map.Entry<String, WrappedKey>> all() {
    List<Map.Entry<String, WrappedKey>> all = new ArrayList<>();
    keys.forEach(
        (subject, subjectKeys) -> subjectKeys.forEach(key -> all.add(Map.entry(subject, key))));
    return all;
  }

  /**
   * Returns a view of all subjects whose data was ever erased in this cluster. This method is
   * thread-safe.
   */
  Iterable<String> erasedSubjects() {
    return erasedSubjects::iterator;
  }

  @Override
  public KeyOutcome apply(long index, long term, byte[] command) {
    try {
      return apply(KeyCommand.decode(ByteBuffer.wrap(command)));
    } catch (DecodeException e) {
      throw new InvariantViolation(
          "cannot decode command " + index + " in the log of encryption keys: " + e.getMessage());
    }
  }

  private KeyOutcome apply(KeyCommand command) {
    return switch (command) {
      case KeyCommand.Assign(String subject, WrappedKey key) -> {
        yield keys.containsKey(subject) ? KeyOutcome.DONE : add(subject, key);
      }
      case KeyCommand.Import(String subject, WrappedKey key) -> {
        if (key(subject, key.id()) != null) {
          yield KeyOutcome.DONE;
        }
        yield erasedSubjects.contains(subject) ? KeyOutcome.ERASED : add(subject, key);
      }
      case KeyCommand.Rewrap(String subject, WrappedKey key) -> {
        if (key(subject, key.id()) == null) {
          yield KeyOutcome.ABSENT;
        }
        keys.computeIfPresent(
            subject,
            (_, all) -> all.stream().map(old -> old.id().equals(key.id()) ? key : old).toList());
        // Purge the old copy from the disk, because the former master key can still unwrap it.
        onDeleted.run();
        yield KeyOutcome.DONE;
      }
      case KeyCommand.Erase(String subject) -> {
        addErased(subject);
        List<WrappedKey> all = keys.get(subject);
        if (all == null) {
          yield KeyOutcome.ABSENT;
        }
        all.forEach(key -> addDeleted(key.id()));
        keys.remove(subject);
        count -= all.size();
        heapBytes -= all.size() * keyBytes(subject);
        onDeleted.run();
        yield KeyOutcome.DONE;
      }
      case KeyCommand.Padding _ -> KeyOutcome.DONE;
    };
  }

  private KeyOutcome add(String subject, WrappedKey key) {
    if (deletedKeys.contains(key.id())) {
      return KeyOutcome.ERASED;
    }
    if (count >= maxKeys) {
      return KeyOutcome.FULL;
    }
    put(subject, key);
    return KeyOutcome.DONE;
  }

  private void put(String subject, WrappedKey key) {
    keys.merge(
        subject, List.of(key), (old, last) -> Stream.concat(old.stream(), last.stream()).toList());
    count++;
    heapBytes += keyBytes(subject);
  }

  @Override
  public KeyOutcome decodeResult(byte[] encoded) {
    return KeyOutcome.values()[encoded[0]];
  }

  // ---- snapshots (record kinds: 1 = key, 2 = deleted key id, 3 = erased subject, 0 = end)

  @Override
  public Snapshot snapshot() {
    Iterator<Object> records =
        Stream.<List<?>>of(all(), List.copyOf(deletedKeys), List.copyOf(erasedSubjects))
            .<Object>flatMap(List::stream)
            .iterator();
    return new Snapshot() {
      private boolean finished;

      @Override
      public byte[] next() {
        if (finished) {
          return new byte[0];
        }
        Encoder out = new Encoder(CHUNK_BYTES);
        while (records.hasNext() && out.size() < CHUNK_BYTES) {
          record(out, records.next());
        }
        if (!records.hasNext()) {
          out.u8(0);
          finished = true;
        }
        return ByteBuffer.allocate(Integer.BYTES + out.size())
            .putInt(out.size())
            .put(out.toBuffer())
            .array();
      }

      @Override
      public void close() {}
    };
  }

  private static void record(Encoder out, Object record) {
    if (record instanceof KeyId id) {
      out.u8(2).i64(id.high()).i64(id.low());
    } else if (record instanceof String subject) {
      out.u8(3).string(subject);
    } else if (record instanceof Map.Entry<?, ?> entry
        && entry.getValue() instanceof WrappedKey key) {
      KeyCommand.writeKey(out.u8(1).string(String.valueOf(entry.getKey())), key);
    }
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    keys.clear();
    deletedKeys.clear();
    erasedSubjects.clear();
    count = 0;
    heapBytes = 0;
    DataInputStream in = new DataInputStream(snapshot);
    try {
      while (load(new Decoder(ByteBuffer.wrap(in.readNBytes(in.readInt()))))) {
        // Keep loading until the chunk with the end marker.
      }
    } catch (DecodeException e) {
      throw new IOException(
          "cannot read the snapshot of the encryption keys: " + e.getMessage(), e);
    }
    onSize.accept(heapBytes);
    if (hasDeletedKeys()) {
      onDeleted.run();
    }
  }

  /** Loads a snapshot chunk. Returns whether another chunk follows. */
  private boolean load(Decoder in) throws DecodeException {
    while (in.remaining() > 0) {
      switch (KeyCommand.readKind(in)) {
        case 0 -> {
          return false;
        }
        case 1 -> put(in.string(), KeyCommand.readKey(in));
        case 2 -> addDeleted(new KeyId(in.i64(), in.i64()));
        case 3 -> addErased(in.string());
        default -> throw new DecodeException("unknown kind of record", 0);
      }
    }
    return true;
  }
}
