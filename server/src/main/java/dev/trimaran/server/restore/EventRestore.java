package dev.trimaran.server.restore;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.raft.node.EntrySource;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.DataDirectory;
import dev.trimaran.server.host.HostedGroups;
import dev.trimaran.server.host.RaftHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a node's data directory from an event store backup or from the directory of an embedded
 * event store. The files are written directly into the data directory, and no server can use that
 * directory until the restore is complete and durable.
 */
public final class EventRestore {

  private static final Logger LOG = LoggerFactory.getLogger(EventRestore.class);

  private EventRestore() {}

  /** Like {@link #run(ServerConfig, Path, Consumer)}, but logs the notes. */
  public static long run(ServerConfig config, Path source) throws IOException {
    return run(config, source, LOG::warn);
  }

  /**
   * Restores the events from {@code source}.
   *
   * @param config the configuration of the node that will use the directory
   * @param notes receives a line for anything that the operator must still restore
   * @return the position that the next event will get
   * @throws IOException if the source is corrupt, incomplete or in use, if the data directory is
   *     not empty, or if the disk fails; the message suggests a remedy
   */
  public static long run(ServerConfig config, Path source, Consumer<String> notes)
      throws IOException {
    if (!config.roles().contains(ServerConfig.Role.EVENTS)) {
      throw new IOException(
          "this node does not have the events role; pass --roles events or --roles kv,events");
    }
    Path directory = config.member().dataDir().toAbsolutePath().normalize();
    DataDirectory.requireRestorable(directory);
    try (RestoreSource from = RestoreSource.open(source)) {
      DataDirectory.beginRestore(directory);
      long position;
      try (RaftHost host = RaftHost.openForRestore(config)) {
        position = load(host, config, from);
      }
      DataDirectory.endRestore(directory);
      from.missingKeys(config).ifPresent(notes);
      return position;
    }
  }

  /** Restores a log into a temporary directory, as a test cluster does. */
  public static void run(ServerConfig config, EntrySource log) throws IOException {
    Path directory = config.member().dataDir();
    DataDirectory.beginRestore(directory);
    try (RaftHost host = RaftHost.openForRestore(config)) {
      EventNode.importLog(host.world(), nodeConfig(host, config), log).join();
    }
    DataDirectory.endRestore(directory);
  }

  private static EventNodeConfig nodeConfig(RaftHost host, ServerConfig config) {
    return EventNodeConfig.of(host.nodeConfig(HostedGroups.EVENTS), config.events().limits());
  }

  /** Writes the event log and its index, and returns the position that the next event will get. */
  static long load(RaftHost host, ServerConfig config, RestoreSource source) throws IOException {
    EventNodeConfig node = nodeConfig(host, config);
    long position;
    try {
      position = EventNode.importLog(host.world(), node, source).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
    if (!source.endsAt(position)) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "the restored log ends at position %d, which differs from the position at which the"
                  + " backup was taken",
              position));
    }
    return position;
  }
}
