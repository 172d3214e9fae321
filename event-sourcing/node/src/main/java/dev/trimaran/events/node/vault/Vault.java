package dev.trimaran.events.node.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.Disk;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.events.node.model.StoreFullException;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key store on this node. It holds one encryption key for each <em>data subject</em>, meaning a
 * person whose personal data is stored in events. Deleting a subject's key makes that data
 * unreadable. Keys are stored <em>wrapped</em>, that is, encrypted with a master key.
 *
 * <p>The keys are replicated by a Raft group that compacts its log frequently, so that deleted keys
 * quickly disappear from the disk. This class is thread-safe. A method blocks only if its
 * documentation says so.
 */
public final class Vault implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Vault.class);

  /** The id of the key store's Raft group within a cluster. */
  public static final long GROUP = 3;

  /** The maximum UTF-8 length of a subject name, in bytes. */
  public static final int MAX_SUBJECT_BYTES = 1024;

  /**
   * The maximum number of keys. Each subject normally has one key, but can have more after keys are
   * imported from a backup. Each key uses about 300 bytes of memory.
   */
  public static final int MAX_KEYS = 2_000_000;

  static final int SEGMENT_BYTES = 256 << 10;
  private static final int COMMAND_BYTES = 64 << 10;

  /** How many keys are rewrapped at a time. */
  private static final int MAX_IN_FLIGHT = 256;

  private final KeyPurge keyPurge = new KeyPurge();
  private final KeyMachine machine;
  private final TableMemory tables;
  private final MasterKeys masters;
  private final RaftNode raft;
  private final Supplier<String> obstacle;
  private volatile boolean verified;

  private Vault(
      RaftGroups groups,
      RaftNodeConfig base,
      MasterKeys masters,
      Supplier<String> obstacle,
      TableMemory tables)
      throws IOException {
    this.obstacle = obstacle;
    this.tables = tables;
    Reservation memory = tables.newReservation();
    this.machine = new KeyMachine(MAX_KEYS, keyPurge::request, memory::set);
    this.masters = masters;
    this.raft = groups.start(config(base), machine);
    raft.stopped().whenComplete((result, failure) -> memory.close());
    keyPurge.run(raft);
    Thread.ofVirtual().name("rewrap").start(this::rewrap);
  }

  /**
   * Starts the key store from its state on disk.
   *
   * @param base the Raft configuration to start from; its group, log settings and limits are
   *     overridden
   * @param obstacle returns why the other members may be unable to unwrap a key that this node
   *     wraps, or an empty string; it may block
   * @throws IOException under the same conditions as {@link RaftNode#start}
   */
  public static Vault start(
      RaftGroups groups,
      RaftNodeConfig base,
      MasterKeys masters,
      Supplier<String> obstacle,
      TableMemory tables)
      throws IOException {
    return new Vault(groups, base, masters, obstacle, tables);
  }

  /**
   * Returns whether the disk contains a key store. This method blocks while it lists the directory.
   */
  public static boolean existsOn(Disk disk) throws IOException {
    return !disk.list(String.format(Locale.ROOT, "group-%016x/wal", GROUP)).isEmpty();
  }

  /** Returns the configuration of the key store's Raft group. */
  public static RaftNodeConfig config(RaftNodeConfig base) {
    NodeLimits limits = base.limits();
    return base.withGroup(GROUP)
        .withRetention(Retention.COMPACT)
        .withLimits(
            new NodeLimits(
                COMMAND_BYTES,
                limits.maxInFlight(),
                limits.maxReads(),
                limits.inboxCapacity(),
                limits.maxApplyLag(),
                limits.maxAskBytes(),
                limits.proposalTimeout(),
                limits.closeTimeout()))
        .withWal(new WalConfig(SEGMENT_BYTES, COMMAND_BYTES, 0, base.wal().lowWaterBytes()))
        .withSnapshots(new SnapshotPolicy(Integer.MAX_VALUE, SEGMENT_BYTES, 0));
  }

  /**
   * Returns the key that encrypts a subject's events, and creates the key if necessary. This method
   * never returns a key that was deleted before the call, even if the deletion was requested on
   * another node. To guarantee this, it blocks until this node has caught up with the leader.
   *
   * @throws IllegalArgumentException if the subject name is empty or too long
   * @throws IOException if there are too many subjects, or this node does not have the required
   *     master key
   */
  DataKey keyFor(String subject) throws IOException {
    check(subject);
    raft.readIndex().join();
    while (true) {
      WrappedKey wrapped = machine.key(subject);
      if (wrapped != null) {
        return masters.unwrap(wrapped);
      }
      requireSharedMasterKey();
      ByteBuffer id = ByteBuffer.wrap(AesGcm.random(2 * Long.BYTES));
      DataKey generated =
          new DataKey(
              new KeyId(id.getLong(), id.getLong()), AesGcm.key(AesGcm.random(AesGcm.KEY_BYTES)));
      var assign = new KeyCommand.Assign(subject, masters.wrap(generated));
      if (propose(assign, KeyMachine.keyBytes(subject)).join() == KeyOutcome.FULL) {
        throw tooManyKeys();
      }
    }
  }

  private void requireSharedMasterKey() throws IOException {
    verify();
    String reason = obstacle.get();
    if (!reason.isEmpty()) {
      throw new IOException(
          "personal data cannot be encrypted yet, because "
              + reason
              + "; start every member with the same master key");
    }
  }

  /**
   * Stops the key store unless this node has the master keys of all stored keys. This method first
   * blocks to catch up, because the keys may have been rewrapped while this node was down. It
   * checks once per start, so that a key from a wrong node cannot stop the running nodes.
   */
  public void verify() throws IOException {
    if (isVerified()) {
      return;
    }
    raft.readIndex().join();
    try {
      for (Map.Entry<String, WrappedKey> entry : machine.view()) {
        masters.requireKnown(entry.getValue());
      }
    } catch (IOException e) {
      raft.fail(e);
      throw e;
    }
    verified = true;
  }

  /** Returns whether this node has found that it has the master keys of all stored keys. */
  public boolean isVerified() {
    return verified;
  }

  private static IOException tooManyKeys() {
    return new IOException(
        "the maximum of "
            + MAX_KEYS
            + " encryption keys has been reached; erase some data subjects first");
  }

  private static void check(String subject) {
    int bytes = subject.getBytes(UTF_8).length;
    Checks.argument(
        bytes > 0 && bytes <= MAX_SUBJECT_BYTES,
        "$subject must be a string of 1 to " + MAX_SUBJECT_BYTES + " bytes, but has " + bytes);
  }

  /**
   * Returns the key that an event was encrypted with, or null if the key was deleted. Blocks if
   * this node has not received the key yet.
   *
   * @throws IOException if this node does not have the required master key
   */
  @Nullable DataKey find(String subject, KeyId id) throws IOException {
    WrappedKey wrapped = machine.key(subject, id);
    if (wrapped == null && !machine.isDeleted(id)) {
      raft.readIndex().join();
      wrapped = machine.key(subject, id);
    }
    return wrapped == null ? null : masters.unwrap(wrapped);
  }

  /** Permanently deletes all keys of a subject. The future yields whether the subject had a key. */
  public CompletableFuture<Boolean> erase(String subject) {
    check(subject);
    return propose(new KeyCommand.Erase(subject), machine.erasureBytes(subject))
        .thenApply(outcome -> outcome == KeyOutcome.DONE);
  }

  /**
   * Returns the current keys of all subjects. This method blocks until this node has caught up with
   * the leader.
   */
  Iterable<Map.Entry<String, WrappedKey>> export() {
    raft.readIndex().join();
    return machine.view();
  }

  /** Returns the current keys in the form that {@link #importKeys} accepts. This method blocks. */
  public List<SubjectKey> subjectKeys() {
    List<SubjectKey> keys = new ArrayList<>();
    export().forEach(key -> keys.add(SubjectsService.message(key)));
    return keys;
  }

  /** Imports the keys of another store with the same master key. This method blocks. */
  public void importKeys(Collection<SubjectKey> keys) throws IOException {
    for (SubjectKey key : keys) {
      importKey(key.getSubject(), SubjectsService.wrappedKey(key)).join();
    }
  }

  /** Returns all subjects that were ever erased, as far as this node knows. */
  Iterable<String> erasedSubjects() {
    return machine.erasedSubjects();
  }

  /**
   * Imports a subject's key, unless the key was deleted or the subject was erased in this cluster.
   * The future yields whether the subject now has the imported key. If the subject already had a
   * different key, new events are still encrypted with the existing key.
   *
   * @throws IOException if this node does not have the required master key, or the key is corrupt
   */
  CompletableFuture<Boolean> importKey(String subject, WrappedKey key) throws IOException {
    check(subject);
    DataKey plain = masters.unwrap(key);
    requireSharedMasterKey();
    // The export may need a master key that only this node has.
    WrappedKey current = masters.isCurrent(key) ? key : masters.wrap(plain);
    long bytes = machine.key(subject, key.id()) == null ? KeyMachine.keyBytes(subject) : 0;
    return propose(new KeyCommand.Import(subject, current), bytes)
        .thenApply(outcome -> {
          if (outcome == KeyOutcome.FULL) {
            throw new CompletionException(tooManyKeys());
          }
          return outcome == KeyOutcome.DONE;
        });
  }

  private CompletableFuture<StateMachine.Result> propose(KeyCommand command, long bytes) {
    byte[] encoded = command.encode();
    TableMemory.Grant grant;
    try {
      grant = tables.admit(bytes, bytes == 0 || command instanceof KeyCommand.Erase);
    } catch (StoreFullException | RaftException e) {
      return CompletableFuture.failedFuture(e);
    }
    return raft.propose(encoded).whenComplete((outcome, failure) -> grant.finish());
  }

  /** Re-encrypts the stored keys after the master key has been changed. */
  private void rewrap() {
    try {
      while (!rewrapAll()) {
        TimeUnit.SECONDS.sleep(1);
      }
    } catch (IOException e) {
      if (verified) { // Otherwise the failure has stopped the group, which reports it.
        LOG.error(
            "cannot rewrap the encryption keys with the current master key: {}", e.getMessage());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // not expected: this thread exits when the node stops
    }
  }

  /**
   * Rewraps every key that is not wrapped with the current master key. Returns false if the attempt
   * must be repeated, for example because the cluster is starting and has no leader yet.
   */
  private boolean rewrapAll() throws IOException {
    try {
      verify();
      raft.readIndex().join();
      List<Map.Entry<String, WrappedKey>> outdated =
          machine.all().stream()
              .filter(entry ->
                  !masters.isCurrent(entry.getValue()) && masters.canUnwrap(entry.getValue()))
              .toList();
      if (!outdated.isEmpty() && !obstacle.get().isEmpty()) {
        return raft.stopped().isDone();
      }
      List<CompletableFuture<StateMachine.Result>> inFlight = new ArrayList<>();
      for (Map.Entry<String, WrappedKey> entry : outdated) {
        WrappedKey rewrapped = masters.wrap(masters.unwrap(entry.getValue()));
        inFlight.add(raft.propose(new KeyCommand.Rewrap(entry.getKey(), rewrapped).encode()));
        if (inFlight.size() == MAX_IN_FLIGHT) {
          inFlight.forEach(CompletableFuture::join);
          inFlight.clear();
        }
      }
      inFlight.forEach(CompletableFuture::join);
      if (!outdated.isEmpty()) {
        LOG.info("rewrapped {} encryption keys; master keys: {}", outdated.size(), masters);
      }
      return true;
    } catch (CompletionException e) {
      LOG.debug("cannot rewrap the encryption keys yet", e);
      return raft.stopped().isDone();
    }
  }

  /**
   * Returns a future that completes when the Raft group has stopped. The future completes
   * exceptionally if an error stopped the group.
   */
  public CompletableFuture<Void> stopped() {
    return raft.stopped();
  }

  @Override
  public void close() {
    raft.close();
  }
}
