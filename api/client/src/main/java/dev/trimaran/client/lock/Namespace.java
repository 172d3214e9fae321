package dev.trimaran.client.lock;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.text.Names;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client's namespace, as its contenders record it. The record is the end of the key, because
 * etcd's clients ignore that part, whereas they report the value as an election's leader.
 *
 * @param sharedLocks the names that other namespaces may use too; a final * matches any text
 */
public record Namespace(String prefix, List<String> sharedLocks) {
  private static final Pattern RECORDED = Pattern.compile("/\\p{XDigit}+-\\d+(@[^/]*)\\z");

  /** Returns the end of the keys of this client's contenders. */
  String suffix() {
    return Names.escape("@" + prefix);
  }

  boolean shares(String name) {
    return sharedLocks.stream()
        .anyMatch(shared ->
            shared.endsWith("*")
                ? name.startsWith(shared.substring(0, shared.length() - 1))
                : name.equals(shared));
  }

  boolean owns(KeyValue contender) {
    return suffixOf(contender).filter(suffix()::equals).isPresent();
  }

  /**
   * Rejects a name whose first recorded namespace is another one. Later contenders do not count,
   * because a contender that is being rejected stays in the queue for a moment.
   */
  void check(String name, List<KeyValue> oldestFirst) {
    Optional<String> other =
        oldestFirst.stream()
            .flatMap(key -> suffixOf(key).stream())
            .findFirst()
            .filter(first -> !first.equals(suffix()));
    if (other.isPresent() && !shares(name)) {
      throw TrimaranException.wrongState(
          "OTHER_NAMESPACE",
          "the lock or election '%s' is in use by the namespace '%s', but this client has the namespace '%s'"
              .formatted(name, Names.unescape(other.get()).substring(1), prefix),
          ("a name applies to the whole cluster, so choose another, such as \"%1$s%2$s\";"
                  + " to share it, call sharedLocks(\"%2$s\") on each client's builder,"
                  + " or set trimaran.cluster.shared-locks=%2$s")
              .formatted(prefix, name));
    }
  }

  /** Returns empty for the keys of etcd's clients and of releases before 0.9.0. */
  private static Optional<String> suffixOf(KeyValue contender) {
    Matcher key = RECORDED.matcher(contender.getKey().toStringUtf8());
    return key.find() ? Optional.of(key.group(1)) : Optional.empty();
  }
}
