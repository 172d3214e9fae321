package dev.trimaran.server.host;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads the custom {@link ConsensusFactory} that {@code --consensus} specifies. */
final class CustomConsensus {

  private CustomConsensus() {}

  /**
   * Returns the jars of this installation's modules. A learner's factory extends a class of the
   * course, which is not on a server's class path.
   */
  private static List<URL> otherModules() throws IOException {
    if (Hosting.isGuest()) {
      return List.of();
    }
    URL self = CustomConsensus.class.getProtectionDomain().getCodeSource().getLocation();
    List<URL> urls = new ArrayList<>();
    Path directory = Path.of(URI.create(self.toString()).resolve("."));
    try (var jars = Files.newDirectoryStream(directory, "trimaran-*.jar")) {
      for (Path jar : jars) {
        urls.add(jar.toUri().toURL());
      }
    }
    return urls;
  }

  /**
   * Loads the class and creates an instance.
   *
   * @throws IOException if the class cannot be loaded or instantiated; the message suggests a
   *     remedy
   */
  static ConsensusFactory load(ServerConfig.Consensus config) throws IOException {
    List<URL> urls = new ArrayList<>(otherModules());
    for (Path entry : config.path()) {
      if (!Files.exists(entry)) {
        throw new IOException("--consensus-path contains " + entry + ", which does not exist");
      }
      urls.add(entry.toUri().toURL());
    }
    // The loader is never closed, because it may load classes for the lifetime of the process.
    var loader = new URLClassLoader(urls.toArray(URL[]::new), RaftNode.class.getClassLoader());
    try {
      return Class.forName(config.className(), true, loader)
          .asSubclass(ConsensusFactory.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
      throw new IOException(
          "--consensus "
              + config.className()
              + " cannot be used ("
              + (e.getCause() == null ? e : e.getCause())
              + "); specify a public ConsensusFactory with a no-argument constructor, and give its"
              + " location with --consensus-path",
          e);
    }
  }
}
