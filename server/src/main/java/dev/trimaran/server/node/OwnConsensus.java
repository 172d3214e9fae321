package dev.trimaran.server.node;

import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the {@link ConsensusFactory} that {@code --consensus} names. */
final class OwnConsensus {

  private OwnConsensus() {}

  /**
   * Loads the class, and makes one.
   *
   * @throws IOException when that cannot be done; the message says what to do
   */
  static ConsensusFactory load(ServerConfig.Consensus config) throws IOException {
    List<URL> places = new ArrayList<>();
    for (Path place : config.path()) {
      if (!Files.exists(place)) {
        throw new IOException("--consensus-path contains " + place + ", which does not exist");
      }
      places.add(place.toUri().toURL());
    }
    // Classes are loaded for as long as the process lives, so nobody closes this.
    var loader = new URLClassLoader(places.toArray(URL[]::new), RaftNode.class.getClassLoader());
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
