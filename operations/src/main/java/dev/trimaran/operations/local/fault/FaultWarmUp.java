package dev.trimaran.operations.local.fault;

import dev.trimaran.base.file.Platform;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Initializes what a fault needs, so that the first fault of a process is as quick as later ones:
 * the JDK's support for child processes, HTTP and TLS. It changes nothing in the cluster.
 */
public record FaultWarmUp(Path directory) implements Runnable {

  @Override
  public void run() {
    try {
      if (!Platform.isWindows()) {
        new ProcessBuilder("sh", "-c", ":").start();
      }
      var cluster = new WritableDirectory(directory);
      for (Member member : cluster.requireLayout().members()) {
        if (cluster.isRunning(member)) {
          new NetworkFaults(cluster, "").healOutgoing(member, List.of());
        }
      }
    } catch (IOException | UncheckedIOException | TrimaranException _) {
      // A fault that meets the same problem reports it.
    }
  }
}
