package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.raft.kv.machine.KeyPage;
import dev.trimaran.raft.kv.mvcc.Version;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Recognizes the keys of locks and elections, and finds their holders. A contender's key is {@code
 * NAME/LEASE-N@NAMESPACE} for the Java API, or {@code NAME/LEASE} with an empty value for etcd's
 * locks. The oldest key holds the lock. An instance serves one request and reads each queue once,
 * so that a response cannot show two holders.
 */
final class LockQueues {

  /**
   * A key's place in the queue of a lock.
   *
   * @param position 0 for the holder, 1 for the next contender, and so on
   * @param holder the holder's key
   */
  record Place(int position, int waiting, String holder) {}

  private final Function<byte[], KeyPage> listPrefix;
  private final Map<String, List<Version>> queues = new HashMap<>();

  LockQueues(Function<byte[], KeyPage> listPrefix) {
    this.listPrefix = listPrefix;
  }

  /** Returns the key's place, unless it is no contender or its queue exceeds one page. */
  Optional<Place> placeOf(Version version) {
    ByteString value = version.value();
    if (version.lease() == 0 || value == null || version.key().length > ByteText.MAX_KEY_BYTES) {
      return Optional.empty();
    }
    String key = keyOf(version);
    String prefix = key.substring(0, key.lastIndexOf('/') + 1);
    String contender =
        Long.toHexString(version.lease()) + "(-\\d+(@.*)?)" + (value.isEmpty() ? "?" : "");
    if (prefix.isEmpty() || !key.substring(prefix.length()).matches(contender)) {
      return Optional.empty();
    }
    List<Version> queue = queues.computeIfAbsent(prefix, this::readQueue);
    int position = queue.indexOf(version);
    return position < 0
        ? Optional.empty()
        : Optional.of(
            new Place(
                position,
                queue.size() - 1,
                String.valueOf(ByteText.key(queue.getFirst().key()).get("key"))));
  }

  private List<Version> readQueue(String prefix) {
    KeyPage page = listPrefix.apply(prefix.getBytes(ISO_8859_1));
    if (page.next() != null) {
      return List.of(); // The oldest key may be on another page.
    }
    ReadMeter.reserve(prefix.length() + 8L * page.versions().size());
    return page.versions().stream()
        .filter(version -> keyOf(version).indexOf('/', prefix.length()) < 0)
        .sorted(Comparator.comparingLong(Version::createRevision))
        .toList();
  }

  /** Returns the key with one character for each byte. */
  private static String keyOf(Version version) {
    return new String(version.key(), ISO_8859_1);
  }
}
