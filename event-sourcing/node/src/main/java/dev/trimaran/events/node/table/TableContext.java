package dev.trimaran.events.node.table;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.node.memory.LruCache;
import dev.trimaran.events.node.storage.IndexCaches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The dependencies that all tables of a node share.
 *
 * @param bufferBytes the memory of the changed rows at which they are flushed
 * @param onFailure called if writing a file fails, in which case the node must stop
 */
public record TableContext(
    World world,
    MemoryAccount account,
    LruCache<IndexCaches.BlockKey, ByteBuffer> blocks,
    int bufferBytes,
    Set<PlantedBug> bugs,
    Consumer<IOException> onFailure) {

  static final String DIRECTORY = "table";
  static final String SUFFIX = ".run";

  static String path(long id) {
    return String.format(Locale.ROOT, "%s/%016x%s", DIRECTORY, id, SUFFIX);
  }

  void delete(String path) {
    world
        .disk()
        .delete(
            path,
            Disk.IoQueue.BULK,
            failure -> {
              if (failure != null) {
                onFailure.accept(failure);
              }
            });
  }
}
