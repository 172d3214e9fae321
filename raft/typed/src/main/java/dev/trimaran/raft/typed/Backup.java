package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.StoredLog;
import dev.trimaran.raft.node.startup.StoredGroups;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes backup files, and creates the first node of a new cluster from one or from a survivor. */
final class Backup {

  static final int VERSION = 1;

  private static final Logger LOG = LoggerFactory.getLogger(TypedNode.class);
  private static final byte[] MAGIC = "TRMTYPED".getBytes(UTF_8);
  private static final int BUFFER_BYTES = 64 << 10;

  /** The file in a restored node's directory that has the founders. It is written last. */
  private static final String FOUNDERS_FILE = "founders";

  /** The names that a directory without data may contain. */
  private static final Set<String> WITHOUT_DATA = Set.of(".lock", "lost+found");

  private Backup() {}

  static void write(Path file, StateMachine.Snapshot snapshot) throws IOException {
    Checks.argument(!Files.isDirectory(file), file + " is a directory; give the name of a file");
    DurableFiles.replace(
        file,
        out -> {
          try (var gzip = new FastGzip(out)) {
            gzip.write(MAGIC);
            gzip.write(VERSION);
            for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
              gzip.write(chunk);
            }
            gzip.finish();
          }
        });
  }

  /** Closing this stream leaves the file open, because it has yet to be synced. */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream file) throws IOException {
      super(file, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }

    @Override
    public void close() {
      def.end();
    }
  }

  /** See {@link TypedNode#restore}. */
  static List<String> restore(StateMachine machine, Path source, NodeOptions options)
      throws IOException {
    RaftNodeConfig raft = options.raft();
    Path directory = options.directory();
    long id = raft.self().value();
    Checks.argument(
        options.founders().contains(id),
        "node " + id + " is not one of the founders; restore a founder of the new cluster");
    requireEmpty(directory);
    if (Files.isDirectory(source)) {
      loadSurvivor(source, raft, machine);
    } else {
      loadFile(source, machine);
    }
    List<String> founders =
        options.founders().restoredAt(id, new SystemRandomness().nextLong()).entries();
    RaftNodeConfig restored =
        NodeOptions.of(id, founders, directory)
            .raft()
            .withGroup(raft.group())
            .withWal(raft.wal())
            .withRetention(raft.retention());
    try (RealWorld real = openOffline(directory, restored)) {
      RaftGroups.importState(real.world(), restored, machine).join();
    } catch (CompletionException e) {
      throw new IOException(
          "cannot write to %s: %s. Empty the directory, and restore again"
              .formatted(directory, e.getCause()),
          e);
    }
    DurableFiles.write(directory.resolve(FOUNDERS_FILE), String.join("\n", founders) + "\n");
    return founders;
  }

  private static void requireEmpty(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        if (!files.allMatch(file -> WITHOUT_DATA.contains(String.valueOf(file.getFileName())))) {
          throw new IOException(
              directory + " is not empty, and a restore overwrites nothing; use a new directory");
        }
      }
    }
  }

  private static void loadFile(Path file, StateMachine machine) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(file + " does not exist; give a backup or a stopped node's directory");
    }
    // The checksum comes last, and damage should not be reported as a change of the machine.
    read(file, in -> in.transferTo(OutputStream.nullOutputStream()));
    read(file, machine::restore);
  }

  private interface Reader {
    void read(InputStream snapshot) throws IOException;
  }

  private static void read(Path file, Reader reader) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        InputStream in = new GZIPInputStream(raw, BUFFER_BYTES)) {
      if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
        throw new ZipException("it has another header");
      } else if (in.read() != VERSION) {
        throw new IOException(file + " was written by a later release; restore it with that one");
      }
      reader.read(in);
    } catch (ZipException | EOFException e) {
      throw new IOException(
          "%s is damaged or is not a file from TypedNode.backup (%s); use another backup"
              .formatted(file, e),
          e);
    }
  }

  private static void loadSurvivor(Path directory, RaftNodeConfig raft, StateMachine machine)
      throws IOException {
    var noData =
        new IOException(directory + " has no log; give the data directory of a surviving node");
    // Opening a directory creates a lock file in it, so an unrelated directory is rejected first.
    if (raft.group() == 1 && !Files.isDirectory(directory.resolve("wal"))) {
      throw noData;
    }
    try (RealWorld real = openOffline(directory, raft)) {
      StorageIdentity owner =
          StoredGroups.owner(real.world().disk(), raft.group()).orElseThrow(() -> noData);
      var survivor = RaftNodeConfig.of(owner.node(), owner.clusterId(), Set.of(owner.node()));
      StoredLog log =
          RaftGroups.exportState(real.world(), survivor.withGroup(raft.group()), machine);
      if (log.lastIndex() == 0) {
        throw noData;
      } else if (!log.caughtUp()) {
        LOG.warn("the node of {} had not caught up, and may lack committed commands", directory);
      }
      LOG.info(
          "restoring {} up to entry {} of term {}", directory, log.lastIndex(), log.lastTerm());
    }
  }

  /** Locks a directory. The network is never used. */
  private static RealWorld openOffline(Path directory, RaftNodeConfig raft) throws IOException {
    var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return RealWorld.open(
        new RealWorldConfig(raft.self(), raft.clusterId(), directory, anyPort, Map.of()));
  }

  /** Keeps a restored node from starting without its data, or with the founders of the old one. */
  static void checkStart(NodeOptions options, boolean isEmpty) throws IOException {
    RaftNodeConfig raft = options.raft();
    Path file = options.directory().resolve(FOUNDERS_FILE);
    if (Files.isRegularFile(file)) {
      List<String> founders = Files.readAllLines(file);
      if (!founders.equals(options.founders().entries())) {
        throw new IOException(
            "%s was restored, which created a new cluster; start every node with the founders %s"
                .formatted(options.directory(), founders));
      }
    }
    if (options.founders().isRestored(raft.self().value()) && !raft.rejoin() && isEmpty) {
      throw new IOException(
          options.directory()
              + " is empty, but the founders say that this node was restored. Correct the"
              + " directory or, if it is lost and the other nodes are running, start this node"
              + " with withRaft(raft -> raft.withRejoin(true))");
    }
  }
}
