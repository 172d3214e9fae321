package dev.trimaran.events.node;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.cluster.VersionRequests;
import dev.trimaran.events.node.machine.EventMachine;
import dev.trimaran.events.node.machine.MachineContext;
import dev.trimaran.events.node.machine.NameKey;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.events.node.read.LogEventReader;
import dev.trimaran.events.node.repair.Repairs;
import dev.trimaran.events.node.scavenge.ScavengeHistory;
import dev.trimaran.events.node.scavenge.ScavengeRuns;
import dev.trimaran.events.node.scavenge.Scavenger;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.table.ScrubbedTable;
import dev.trimaran.events.node.table.TableContext;
import dev.trimaran.events.node.write.Admission;
import dev.trimaran.events.node.write.LogWriter;
import dev.trimaran.raft.node.EntrySource;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.shared.Subdirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event store on one node. It consists of a Raft group whose log is never compacted, and a
 * local index of that log. The log and the index are stored in the {@code events} directory.
 *
 * <p>The writer proposes commands to the Raft group. The state machine applies each committed
 * command and adds its events to the index. The reader locates events in the index and fetches them
 * from the log.
 */
public final class EventNode implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EventNode.class);

  private static final String DIRECTORY = "events";
  private static final Duration CHECKPOINT_TIMEOUT = Duration.ofSeconds(3);

  private final RaftNode raft;
  private final EventMachine machine;
  private final EventIndex index;
  private final EventWriter writer;
  private final LogEventReader reader;
  private final ScavengeRuns scavenging;
  private final TableMemory tables;

  private EventNode(
      RaftNode raft, EventMachine machine, EventIndex index, EventNodeContext context) {
    this.raft = raft;
    this.machine = machine;
    this.index = index;
    this.writer = context.writer;
    this.tables = context.tables;
    this.reader =
        new LogEventReader(
            index,
            machine,
            raft.log(),
            context.world.clock()::currentTimeMillis,
            context.scavenger::lastCleanedEntry);
    this.scavenging =
        new ScavengeRuns(context.scavenger, machine, context.writer.forScavenges(), context.world);
  }

  private record EventNodeContext(
      World world, LogWriter writer, Scavenger scavenger, TableMemory tables) {}

  /** The state machine and its files. */
  private record Storage(MachineContext context, EventIndex index, EventMachine machine) {

    static Storage open(
        World world,
        EventNodeConfig config,
        MemoryAccount memory,
        Set<PlantedBug> bugs,
        Consumer<IOException> onFailure)
        throws IOException {
      SipHash hash = NameKey.of(world.disk(), config.hash(), onFailure);
      var keys = new RowKeys(hash, config.index().segmentEvents());
      var index = new EventIndex(world, config.index(), secret(hash), memory, onFailure);
      var table =
          new TableContext(
              world,
              memory,
              index.caches().blocks(),
              config.index().bufferBytes(memory),
              bugs,
              onFailure);
      var context =
          new MachineContext(
              () -> new EventState(keys, config.limits().deduplicationEvents(), bugs), table);
      return new Storage(context, index, new EventMachine(context, index, memory));
    }

    void close() {
      machine.onStopped();
      machine.table().close();
      index.close();
    }
  }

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
    TableMemory tables = new TableMemory(memory);
    Storage storage = Storage.open(environment, config, memory, bugs, storageFailure::complete);
    EventMachine machine = storage.machine;
    EventIndex index = storage.index;
    RaftNode raft = startRaft(groups, config, storage);
    // A failed fsync cannot safely be retried, so such a failure stops the node.
    storageFailure.thenAccept(raft::fail);
    raft.healing().include(new ScrubbedTable(machine::table, environment.disk()));
    raft.healing().include(index.scrubbedFiles());
    VersionRequests.answer(raft);
    var writer = new LogWriter(raft, config.limits(), new Admission(memory, machine));
    Scavenger scavenger;
    try {
      scavenger =
          Scavenger.start(
              new Scavenger.ScavengerContext(
                  environment,
                  machine,
                  index,
                  raft.rewriter(),
                  raft.log(),
                  new ScavengeHistory(
                      writer.forScavenges(),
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
        raft, machine, index, new EventNodeContext(world, writer, scavenger, tables));
  }

  private static RaftNode startRaft(RaftGroups groups, EventNodeConfig config, Storage storage)
      throws IOException {
    RaftNode raft;
    try {
      raft = groups.start(config.raft(), storage.machine);
    } catch (UncheckedIOException e) {
      storage.machine.table().discard(); // The runs may be what has filled the disk.

      storage.close();
      throw new IOException(
          "cannot rebuild the event store's table and index from its log: "
              + Objects.requireNonNull(e.getCause()).getMessage(),
          e);
    } catch (IOException | RuntimeException e) {
      storage.close();
      throw e;
    }
    storage.machine.onStarted();
    var repairs = new Repairs(raft, storage.machine, storage.index, storage.context);
    raft.stopped()
        .whenComplete((result, failure) -> {
          storage.machine.onStopped();
          repairs.stop();
          storage.close();
        });
    return raft;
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
    Storage storage =
        Storage.open(
            indexEnvironment(world),
            config,
            MemoryAccount.forRoles(Purpose.EVENT_DATA),
            Set.of(),
            done::completeExceptionally);
    try {
      RaftGroups.importLog(world, config.raft(), storage.machine, source)
          .whenComplete((result, failure) -> {
            if (failure == null) {
              done.complete(storage.index.view().next());
            } else {
              done.completeExceptionally(failure);
            }
          });
    } catch (IOException | RuntimeException e) {
      storage.close();
      throw e;
    }
    return done.whenComplete((result, failure) -> storage.close());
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
    return tables.account();
  }

  /** Returns the limit for the data in memory, which the key store needs. */
  public TableMemory tables() {
    return tables;
  }

  /** Returns why this node cannot serve clients although it is running, or an empty string. */
  public String problem() {
    return machine.table().isDamaged()
        ? "this node is rebuilding its damaged table of streams"
        : "";
  }

  /** Returns the Raft node. */
  public RaftNode raft() {
    return raft;
  }

  /**
   * Takes a checkpoint, so that the next start has no entries to replay, and shuts down gracefully.
   * Reads in progress fail, and so do calls that are waiting for new events. This method must not
   * be called from one of the node's own threads.
   */
  @Override
  public void close() {
    try {
      raft.takeSnapshot().get(CHECKPOINT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("stopping without a new checkpoint", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    raft.close();
    machine.table().close();
    index.close();
  }
}
