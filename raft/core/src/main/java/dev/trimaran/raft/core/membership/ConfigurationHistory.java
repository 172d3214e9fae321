package dev.trimaran.raft.core.membership;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.quorum.Quorum;
import java.util.ArrayDeque;

/**
 * The membership configurations in the log. A node uses the latest configuration, whether or not it
 * is committed (Raft paper, section 6). If the entry with that configuration is truncated, the
 * previous configuration takes effect again.
 */
public final class ConfigurationHistory {

  /** A configuration and the index of the entry or snapshot that contains it. */
  private record IndexedConfiguration(long index, Configuration configuration) {}

  private final ArrayDeque<IndexedConfiguration> configurations = new ArrayDeque<>();
  private Quorum quorum;

  /**
   * Starts with a single configuration.
   *
   * @param index the log index from which {@code base} is in effect
   */
  public ConfigurationHistory(long index, Configuration base) {
    configurations.addLast(new IndexedConfiguration(index, base));
    quorum = Quorum.of(base);
  }

  public Configuration current() {
    return configurations.getLast().configuration();
  }

  /** Returns the index of the entry or snapshot that contains the current configuration. */
  public long index() {
    return configurations.getLast().index();
  }

  /**
   * Returns the configuration in effect at {@code index}, which must not precede the latest
   * snapshot.
   */
  public Configuration at(long index) {
    Configuration found = configurations.getFirst().configuration();
    for (IndexedConfiguration each : configurations) {
      if (each.index() <= index) {
        found = each.configuration();
      }
    }
    return found;
  }

  /**
   * Returns the configuration before the current one. Call this method only while the current
   * configuration is uncommitted, because compaction may discard the previous one afterwards.
   */
  public Configuration previous() {
    return at(index() - 1);
  }

  public Quorum quorum() {
    return quorum;
  }

  /** Processes an appended entry and returns whether it changed the configuration. */
  public boolean appended(Entry entry) {
    if (entry.kind() != EntryKind.CONFIGURATION) {
      return false;
    }
    configurations.addLast(
        new IndexedConfiguration(entry.index(), ConfigurationCodec.decode(entry.data())));
    quorum = Quorum.of(current());
    return true;
  }

  /** Discards the configurations at {@code index} and later, after the log has been truncated. */
  public void truncatedFrom(long index) {
    while (configurations.size() > 1 && configurations.getLast().index() >= index) {
      configurations.removeLast();
      quorum = Quorum.of(current());
    }
  }

  /**
   * Discards the configurations that can never take effect again. The entries up to {@code index}
   * are committed and cannot be truncated, so only the latest configuration among them is still
   * needed.
   */
  public void compactUpTo(long index) {
    while (configurations.size() > 1) {
      IndexedConfiguration oldest = configurations.removeFirst();
      if (configurations.getFirst().index() > index) {
        configurations.addFirst(oldest);
        return;
      }
    }
  }

  /** Checks that the log contains the current configuration. Called after every input. */
  public void check(long lastIndex) {
    long index = configurations.getLast().index();
    Checks.that(index <= lastIndex, "configuration <= last", index, lastIndex);
  }

  /** Replaces all configurations with the configuration of an installed snapshot. */
  public void reset(long index, Configuration configuration) {
    configurations.clear();
    configurations.addLast(new IndexedConfiguration(index, configuration));
    quorum = Quorum.of(configuration);
  }
}
