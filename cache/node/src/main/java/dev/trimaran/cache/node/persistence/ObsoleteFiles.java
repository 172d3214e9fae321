package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes files that are not needed any more. A failure is only logged. */
record ObsoleteFiles(Disk disk, AbandonedFiles abandoned) {

  private static final Logger LOG = LoggerFactory.getLogger(ObsoleteFiles.class);

  /** Deletes the log and snapshot files that are numbered lower than the given generation. */
  void deleteBefore(long generation) {
    try {
      for (String name : disk.list("")) {
        if (name.startsWith("cache-") && Layout.generation(name) < generation) {
          delete(name);
        }
      }
    } catch (IOException e) {
      LOG.warn("cannot delete obsolete files", e);
    }
  }

  /**
   * Deletes files that recovery found to be obsolete. The directory is synced first, so that the
   * newer files that supersede them are durable before anything is deleted.
   */
  void delete(List<String> obsolete) {
    if (obsolete.isEmpty()) {
      return;
    }
    disk.syncDirectory(
        "",
        Disk.IoQueue.BULK,
        failure -> {
          if (failure == null) {
            obsolete.forEach(this::delete);
          } else {
            LOG.warn("cannot delete obsolete files", failure);
          }
        });
  }

  void delete(String name) {
    if (abandoned.moveIfPreserved(name)) {
      return;
    }
    disk.delete(
        name,
        Disk.IoQueue.BULK,
        failure -> {
          if (failure != null) {
            LOG.warn("cannot delete the obsolete file {}", name, failure);
          }
        });
  }
}
