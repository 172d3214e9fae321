package dev.trimaran.events.node;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.cluster.VersionNegotiation;
import dev.trimaran.events.node.machine.EventMachine;
import dev.trimaran.events.node.machine.NameKey;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.events.node.read.LogEventReader;
import dev.trimaran.events.node.repair.IndexRepair;
import dev.trimaran.events.node.scavenge.ScavengeHistory;
import dev.trimaran.events.node.scavenge.ScavengeRuns;
import dev.trimaran.events.node.scavenge.Scavenger;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.write.Admission;
import dev.trimaran.events.node.write.LogWriter;
import dev.trimaran.raft.node.EntrySource;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.shared.Subdirectory;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The event store on one node. It consists of a Raft group whose log is never compacted, and a
 * local index of that log. The log and the index are stored in the {@code events} directory.
 *
 * <p>The writer proposes commands to the Raft group. The state machine applies each committed
 * command and adds its events to the index. The reader locates events in the index and fetches them
 * from the log.
 */
public final class EventNode implements AutoCloseable {

  private static final String DIRECTORY = "events";

  private final RaftNode raft;
  private final EventMachine machine;
  private final EventIndex index;
  private final EventWriter writer;
  private final LogEventReader reader;
  private final ScavengeRuns scavenging;
  private final MemoryAccount memory;

  private EventNode(
      RaftNode raft, EventMachine machine, EventIndex index, EventNodeContext context) {
    this.raft = raft;
    this.machine = machine;
    this.index = index;
    this.writer = context.writer;
    this.memory = context.memory;
    this.reader =
        new LogEventReader(index, machine, raft.log(), context.world.clock()::currentTimeMillis);
    this.scavenging =
        new ScavengeRuns(
            context.scavenger, machine::scavenge, machine, context.writer, context.world);
  }

  private record EventNodeContext(
      World world, EventWriter writer, Scavenger scavenger, MemoryAccount memory) {}

  /**
   * Starts the node from its state on disk, with a memory account of its own.
   *
   * @throws IOException under the same conditions as {@link RaftNode#start}
   */
  public static EventNode start(RaftGroups groups, World world, EventNodeConfig config)
      throws IOException {
    return start(groups, world, config, MemoryAccount.forRoles(Purpose.EVENT_DATA));
  }

  /** Starts the node with a memory account that it shares with the other roles of a server. */
  public static EventNode start(
      RaftGroups groups, World world, EventNodeConfig config, MemoryAccount memory)
      throws IOException {
    return start(groups, world, config, memory, Set.of());
  }

  /** Starts the node with deliberate bugs, which the tests must detect. */
  static EventNode start(
      RaftGroups groups,
      World world,
      EventNodeConfig config,
      MemoryAccount memory,
      Set<PlantedBug> bugs)
      throws IOException {
    CompletableFuture<IOException> storageFailure = new CompletableFuture<>();
    var environment = indexEnvironment(world);
    SipHash hash = NameKey.of(environment.disk(), config.hash(), storageFailure::complete);
    Supplier<EventState> emptyState =
        () -> new EventState(hash, config.limits().deduplicationEvents(), bugs);
    TableMemory tables = new TableMemory(memory);
    EventIndex index =
        new EventIndex(environment, config.index(), secret(hash), tables, storageFailure::complete);
    EventMachine machine = new EventMachine(emptyState, index, tables);
    RaftNode raft;
    try {
      raft = groups.start(config.raft(), machine);
    } catch (IOException | RuntimeException e) {
      index.close();
      throw e;
    }
    raft.stopped()
        .whenComplete((result, failure) -> {
          machine.onStopped();
          index.close();
        });
    // A failed fsync cannot safely be retried, so such a failure stops the node.
    storageFailure.thenAccept(raft::fail);
    IndexRepair.start(raft, index, emptyState);
    raft.healing().include(index.scrubbedFiles());
    VersionNegotiation versions = VersionNegotiation.start(raft, world, machine::commandVersion);
    var admission = new Admission(tables, command -> machine.growth(command, index::hasOpenTerm));
    EventWriter writer =
        new LogWriter(raft, config.limits(), versions::version, versions::require, admission);
    Scavenger scavenger;
    try {
      scavenger =
          Scavenger.start(
              new Scavenger.ScavengerContext(
                  environment,
                  machine::scavenge,
                  index,
                  raft.rewriter(),
                  raft.log(),
                  new ScavengeHistory(
                      writer,
                      machine,
                      world.clock(),
                      config.raft().self(),
                      config.scavenge().endpoint()),
                  storageFailure::complete),
              config.scavenge());
    } catch (IOException e) {
      raft.shutdown();
      throw e;
    }
    machine.onScavenge(scavenger::wake);
    raft.stopped()
        .whenComplete((result, failure) -> {
          machine.onStopped(); // unblocks the scavenger if it is waiting for the state machine
          scavenger.stop();
        });
    return new EventNode(
        raft, machine, index, new EventNodeContext(world, writer, scavenger, memory));
  }

  /**
   * Derives the secret seed for the index's hash tables. The seed is the hash of the empty string,
   * which is not a valid stream name.
   */
  private static long secret(SipHash hash) {
    return hash.hash("").low();
  }

  /** Returns a copy of the environment whose disk is confined to the index's subdirectory. */
  private static World indexEnvironment(World world) {
    return new World(
        world.clock(),
        world.randomness(),
        new Subdirectory(world.disk(), DIRECTORY),
        world.network(),
        world.loops());
  }

  /**
   * Imports the event log of another cluster into a node that has never run. Positions and
   * revisions are preserved. See {@link RaftGroups#importLog}.
   *
   * @return a future that completes with the position that the next event will be assigned
   * @throws IOException if the directory already contains events or cannot be used
   */
  public static CompletableFuture<Long> importLog(
      World world, EventNodeConfig config, EntrySource source) throws IOException {
    CompletableFuture<Long> done = new CompletableFuture<>();
    SipHash hash =
        NameKey.of(indexEnvironment(world).disk(), config.hash(), done::completeExceptionally);
    EventIndex index =
        new EventIndex(
            indexEnvironment(world),
            config.index(),
            secret(hash),
            TableMemory.standalone(),
            done::completeExceptionally);
    EventMachine machine =
        new EventMachine(
            () -> new EventState(hash, config.limits().deduplicationEvents(), Set.of()),
            index,
            index.tables());
    try {
      RaftGroups.importLog(world, config.raft(), machine, source)
          .whenComplete((result, failure) -> {
            if (failure == null) {
              done.complete(index.view().next());
            } else {
              done.completeExceptionally(failure);
            }
          });
    } catch (IOException | RuntimeException e) {
      index.close();
      throw e;
    }
    return done.whenComplete((result, failure) -> index.close());
  }

  /** Returns the writer, which is thread-safe. */
  public EventWriter writer() {
    return writer;
  }

  /** Returns the event reader, which is thread-safe and blocking. */
  public EventReader reader() {
    return reader;
  }

  /**
   * Returns the reader for system link streams such as {@code $ce-<category>}. The reader is
   * thread-safe, and its methods block.
   */
  public LinkReader links() {
    return reader;
  }

  /** Returns the query reader, which is thread-safe and blocking. */
  public QueryReader queries() {
    return reader;
  }

  /** Returns a thread-safe view of the current state of every stream. */
  public Heads heads() {
    return machine;
  }

  /**
   * Returns the component that starts and stops cluster-wide scavenges, which reclaim the disk
   * space of deleted events.
   */
  public ScavengeRuns scavenging() {
    return scavenging;
  }

  /** Returns the index, which is thread-safe. */
  public EventIndex index() {
    return index;
  }

  /** Returns the memory account of the node. */
  public MemoryAccount memory() {
    return memory;
  }

  /** Returns the limit for the tables, which the key store shares. */
  public TableMemory tables() {
    return index.tables();
  }

  /** Returns the Raft node. */
  public RaftNode raft() {
    return raft;
  }

  /**
   * Shuts down gracefully. Reads in progress fail, and so do calls that are waiting for new events.
   * This method must not be called from one of the node's own threads.
   */
  @Override
  public void close() {
    raft.close();
    index.close();
  }
}
