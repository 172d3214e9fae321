package dev.trimaran.events.embedded;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.file.TextInput;
import dev.trimaran.events.node.vault.MasterKeys;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * An event store that runs inside this process as a durable single-node cluster, without opening a
 * TCP port. Events are synced to disk before they are acknowledged, so no acknowledged event is
 * lost if the application exits without closing the store. Only one process at a time can use the
 * directory.
 *
 * <pre>{@code
 * try (var store = EventStore.over(EmbeddedEvents.start(directory), events)) { ... }
 * }</pre>
 */
public final class EmbeddedEvents implements EventLog {

  /** The timeout for calls. With a single node, a call only has to wait for the disk. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final NodeId SELF = new NodeId(1);

  private final EmbeddedNode node;
  private final RemoteEventLog log;

  private EmbeddedEvents(EmbeddedNode node, RemoteEventLog log) {
    this.node = node;
    this.log = log;
  }

  /**
   * Opens the store in a directory. If the directory contains no store, a new store is created.
   *
   * @throws IOException if the directory is in use or corrupt; the message explains how to fix the
   *     problem
   */
  public static EmbeddedEvents start(Path directory) throws IOException {
    return open(directory, null);
  }

  /**
   * Opens a store that can {@linkplain #forget erase personal data}. From then on, the store does
   * not open without its master key.
   *
   * @param masterKeyFile a file with 64 hexadecimal digits, as {@code openssl rand -hex 32} prints
   *     them. Keep it apart from the directory and its backups
   * @throws IOException if the directory or the key cannot be used
   */
  public static EmbeddedEvents start(Path directory, Path masterKeyFile) throws IOException {
    MasterKeys keys;
    try {
      keys =
          MasterKeys.parse(
              TextInput.lines(masterKeyFile).stream()
                  .map(String::strip)
                  .filter(line -> !line.isEmpty())
                  .toList());
    } catch (IllegalArgumentException e) {
      throw new IOException(
          masterKeyFile + " does not contain a valid master key: " + e.getMessage(), e);
    }
    return open(directory, keys);
  }

  private static EmbeddedEvents open(Path directory, @Nullable MasterKeys keys) throws IOException {
    String name = InProcessServerBuilder.generateName();
    var context =
        new EmbeddedNode.EmbeddedNodeContext(
            SELF, Set.of(SELF), directory, new LocalNetwork().forNode(SELF), name, keys);
    EmbeddedNode node = EmbeddedNode.start(context);
    try {
      node.ready().join();
      var channel = EmbeddedNode.channel(name);
      return new EmbeddedEvents(node, RemoteEventLog.over(List.of(channel), TIMEOUT));
    } catch (CompletionException e) {
      node.close();
      throw new IOException(
          "the event store in " + directory + " failed to start: " + e.getCause(), e);
    } catch (RuntimeException | Error e) {
      node.close();
      throw e;
    }
  }

  @Override
  public AppendResult append(Append append) {
    return log.append(append);
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return log.delete(stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    log.truncate(stream, before);
  }

  @Override
  public boolean forget(String subject) {
    return log.forget(subject);
  }

  /**
   * Removes deleted, truncated and expired events from disk, and waits for the result. Events in
   * the current log file are removed when that file is full, but the steps of erased processes are
   * removed at once. An interrupt does not stop the scavenge.
   *
   * @throws dev.trimaran.events.toolkit.log.EventLogException if the store has stopped, or its disk
   *     is full or damaged
   */
  public void scavenge() throws InterruptedException {
    node.scavenge();
  }

  @Override
  public Page read(Read read) {
    return log.read(read);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  /** Stops the store. The directory can then be opened again, moved or removed. */
  @Override
  public void close() {
    log.close();
    node.close();
  }
}
