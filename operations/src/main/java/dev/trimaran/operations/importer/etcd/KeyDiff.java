package dev.trimaran.operations.importer.etcd;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Comparator;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Finds the keys that differ between two key spaces, by merging their sorted scans. */
final class KeyDiff {

  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();

  /** Receives the differences in key order. */
  interface Listener {
    /** The key's value or lease differs, or the target lacks the key, in which case it is null. */
    void differs(KeyValue source, @Nullable KeyValue target);

    void onlyInTarget(ByteString key);
  }

  private KeyDiff() {}

  /**
   * Compares all keys and returns the number of keys in the source.
   *
   * @param progress receives the number of the source's keys so far
   */
  static long run(KeyScanner source, KeyScanner target, Listener listener, LongConsumer progress) {
    long count = 0;
    KeyValue found = target.next();
    for (KeyValue wanted = source.next(); wanted != null; wanted = source.next()) {
      while (found != null && ORDER.compare(found.getKey(), wanted.getKey()) < 0) {
        listener.onlyInTarget(found.getKey());
        found = target.next();
      }
      if (found == null || !found.getKey().equals(wanted.getKey())) {
        listener.differs(wanted, null);
      } else {
        if (found.getLease() != wanted.getLease() || !found.getValue().equals(wanted.getValue())) {
          listener.differs(wanted, found);
        }
        found = target.next();
      }
      progress.accept(++count);
    }
    for (; found != null; found = target.next()) {
      listener.onlyInTarget(found.getKey());
    }
    return count;
  }
}
