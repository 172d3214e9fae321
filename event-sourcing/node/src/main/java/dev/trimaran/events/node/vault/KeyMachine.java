package dev.trimaran.events.node.vault;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of the keys: the wrapped keys of all subjects, and the ids of deleted ones. A
 * subject has one key, or several after a restore: those of the original cluster, and one that was
 * drawn before they were imported.
 */
final class KeyMachine implements StateMachine {

  /** The size of a snapshot's chunks. Each has its length before it. */
  private static final int CHUNK_BYTES = 64 << 10;

  private final int mostKeys;
  private final Runnable onForgotten;

  /** For each subject the key that encrypts, then those that only decrypt. No list is empty. */
  private final Map<String, List<WrappedKey>> keys = new ConcurrentHashMap<>();

  private final Set<KeyId> forgotten = ConcurrentHashMap.newKeySet();

  /** Subjects that were ever forgotten, even if they had no key. Some may have a new key since. */
  private final Set<String> forgottenSubjects = ConcurrentHashMap.newKeySet();

  /** The number of all keys. Only the applying thread uses it. */
  private int count;

  /**
   * @param onForgotten runs when a deleted key has to be removed from the disk
   */
  KeyMachine(int mostKeys, Runnable onForgotten) {
    this.mostKeys = mostKeys;
    this.onForgotten = onForgotten;
  }

  /** The key that encrypts the events of a subject, as this node has it now; for any thread. */
  @Nullable WrappedKey key(String subject) {
    List<WrappedKey> all = keys.get(subject);
    return all == null ? null : all.getFirst();
  }

  /** The key of a subject with an id; for any thread. */
  @Nullable WrappedKey key(String subject, KeyId id) {
    for (WrappedKey key : keys.getOrDefault(subject, List.of())) {
      if (key.id().equals(id)) {
        return key;
      }
    }
    return null;
  }

  /** Whether a key was deleted for good; for any thread. */
  boolean isForgotten(KeyId id) {
    return forgotten.contains(id);
  }

  /** Whether any key was ever deleted; for any thread. */
  boolean hasForgotten() {
    return !forgotten.isEmpty();
  }

  /**
   * All keys with their subjects. For each subject the key that encrypts comes first. For any
   * thread.
   */
  List<Map.Entry<String, WrappedKey>> all() {
    List<Map.Entry<String, WrappedKey>> all = new ArrayList<>();
    keys.forEach((subject, each) -> each.forEach(key -> all.add(Map.entry(subject, key))));
    return all;
  }

  /** Subjects that were ever forgotten here; for any thread. */
  List<String> forgottenSubjects() {
    return List.copyOf(forgottenSubjects);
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
      case KeyCommand.Keep(String subject, WrappedKey key) -> {
        yield keys.containsKey(subject) ? KeyOutcome.DONE : add(subject, key);
      }
      case KeyCommand.Import(String subject, WrappedKey key) -> {
        if (key(subject, key.id()) != null) {
          yield KeyOutcome.DONE;
        }
        yield forgottenSubjects.contains(subject) ? KeyOutcome.FORGOTTEN : add(subject, key);
      }
      case KeyCommand.Rewrap(String subject, WrappedKey key) -> {
        if (key(subject, key.id()) == null) {
          yield KeyOutcome.ABSENT;
        }
        keys.computeIfPresent(
            subject,
            (_, all) -> all.stream().map(old -> old.id().equals(key.id()) ? key : old).toList());
        onForgotten.run(); // the former master key could still unwrap it
        yield KeyOutcome.DONE;
      }
      case KeyCommand.Forget(String subject) -> {
        forgottenSubjects.add(subject);
        List<WrappedKey> all = keys.get(subject);
        if (all == null) {
          yield KeyOutcome.ABSENT;
        }
        all.forEach(key -> forgotten.add(key.id()));
        keys.remove(subject);
        count -= all.size();
        onForgotten.run();
        yield KeyOutcome.DONE;
      }
      case KeyCommand.Padding _ -> KeyOutcome.DONE;
    };
  }

  private KeyOutcome add(String subject, WrappedKey key) {
    if (forgotten.contains(key.id())) {
      return KeyOutcome.FORGOTTEN;
    }
    if (count >= mostKeys) {
      return KeyOutcome.FULL;
    }
    put(subject, key);
    return KeyOutcome.DONE;
  }

  private void put(String subject, WrappedKey key) {
    keys.merge(
        subject, List.of(key), (old, last) -> Stream.concat(old.stream(), last.stream()).toList());
    count++;
  }

  @Override
  public KeyOutcome decodeResult(byte[] encoded) {
    return KeyOutcome.values()[encoded[0]];
  }

  // ---- snapshots: each record is 1, subject, key; or 2, id; or 3, forgotten subject; 0 is the end

  @Override
  public Snapshot snapshot() {
    Iterator<Object> records =
        Stream.<List<?>>of(all(), List.copyOf(forgotten), forgottenSubjects())
            .<Object>flatMap(List::stream)
            .iterator();
    return new Snapshot() {
      private boolean over;

      @Override
      public byte[] next() {
        if (over) {
          return new byte[0];
        }
        Encoder out = new Encoder(CHUNK_BYTES);
        while (records.hasNext() && out.size() < CHUNK_BYTES) {
          record(out, records.next());
        }
        if (!records.hasNext()) {
          out.u8(0);
          over = true;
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
      out.u8(2).i64(id.most()).i64(id.least());
    } else if (record instanceof String subject) {
      out.u8(3).string(subject);
    } else if (record instanceof Map.Entry<?, ?> entry
        && entry.getValue() instanceof WrappedKey key) {
      KeyCommand.key(out.u8(1).string(String.valueOf(entry.getKey())), key);
    }
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    keys.clear();
    forgotten.clear();
    forgottenSubjects.clear();
    count = 0;
    DataInputStream in = new DataInputStream(snapshot);
    try {
      while (load(new Decoder(ByteBuffer.wrap(in.readNBytes(in.readInt()))))) {
        // Until the chunk with the end mark.
      }
    } catch (DecodeException e) {
      throw new IOException(
          "cannot read the snapshot of the encryption keys: " + e.getMessage(), e);
    }
    if (hasForgotten()) {
      onForgotten.run();
    }
  }

  /** Loads a chunk; returns whether another one follows. */
  private boolean load(Decoder in) throws DecodeException {
    while (in.remaining() > 0) {
      switch (KeyCommand.kind(in)) {
        case 0 -> {
          return false;
        }
        case 1 -> put(in.string(), KeyCommand.key(in));
        case 2 -> forgotten.add(new KeyId(in.i64(), in.i64()));
        case 3 -> forgottenSubjects.add(in.string());
        default -> throw new DecodeException("unknown kind of record", 0);
      }
    }
    return true;
  }
}
