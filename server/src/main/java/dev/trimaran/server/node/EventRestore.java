package dev.trimaran.server.node;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletionException;

/**
 * Makes the data directory of a node from a backup of an event store, or from the directory of a
 * store that an application had inside, before the node is started. It is written in place, and no
 * server starts on it before all is durable.
 */
public final class EventRestore {

  private EventRestore() {}

  /**
   * Restores.
   *
   * @param config of the node that will be started
   * @return the position that the next event will get
   * @throws IOException when the source is damaged, not whole or in use, the directory has
   *     something, or the disk fails; the message says what to do
   */
  public static long run(ServerConfig config, Path source) throws IOException {
    if (!config.roles().contains(ServerConfig.Role.EVENTS)) {
      throw new IOException(
          "this node does not have the events role; pass --roles events or --roles kv,events");
    }
    Path directory = config.member().dataDir().toAbsolutePath().normalize();
    DataDirectory.requireRestorable(directory);
    try (RestoreSource from = RestoreSource.open(source)) {
      DataDirectory.beginRestore(directory);
      long position = load(config, from);
      if (!from.fits(position)) {
        throw new IOException(
            String.format(
                Locale.ROOT,
                "the restored log ends at position %d, which differs from the position at which the"
                    + " backup was taken",
                position));
      }
      DataDirectory.endRestore(directory);
      return position;
    }
  }

  private static long load(ServerConfig config, RestoreSource source) throws IOException {
    try (RaftHost host = RaftHost.openUnfinished(config, Instruments.NONE)) {
      EventNodeConfig node = EventNodeConfig.of(host.nodeConfig(), config.events().limits());
      return EventNode.importLog(host.world(), node, source).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
  }
}
