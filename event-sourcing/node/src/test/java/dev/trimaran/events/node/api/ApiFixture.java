package dev.trimaran.events.node.api;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.NodeOnFiles;
import dev.trimaran.events.node.access.Access;
import dev.trimaran.events.node.api.backup.BackupService;
import dev.trimaran.events.node.api.call.ApiConfig;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.call.ReadPermission;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.cluster.MemberDiscovery;
import dev.trimaran.events.node.cluster.NodeAddress;
import dev.trimaran.events.node.group.GroupContext;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.CallThreads;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.events.node.write.IdempotentWriter;
import dev.trimaran.events.node.write.MetadataOnlyWriter;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.events.node.write.UndeletingWriter;
import dev.trimaran.events.node.write.WriteQueue;
import dev.trimaran.io.SystemClock;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.testsupport.Await;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One node on real files, which serves the client and operator APIs on a loopback port. */
public final class ApiFixture implements AutoCloseable {

  public static final EventLimits LIMITS =
      new EventLimits(1 << 20, 4 << 20, 10_000, 64 << 10, 8, 100_000);

  private static final NodeId NODE = new NodeId(1);
  private static final NodeId OTHER = new NodeId(2);

  private final EventLimits limits;
  private final NodeOnFiles running;
  private final EventNode node;
  private final PersistentGroups persistent;
  private final MemberDiscovery members;
  private final Server server;
  public final ManagedChannel channel;
  final CallMemory memory;

  /** Whether this node reports itself or another node as the leader. */
  public volatile boolean leads = true;

  /** The streams that callers may read. */
  volatile ReadPermission readRight = stream -> true;

  /** The streams that groups currently fail to read. */
  volatile Predicate<String> unreadable = _ -> false;

  /** The number of messages that the services have passed to gRPC, across all calls. */
  final AtomicInteger sent = new AtomicInteger();

  /** The thread that passed the latest message to gRPC. */
  volatile @Nullable Thread sender;

  /** Runs when a service waits for this node to catch up, to simulate the entries that arrive. */
  volatile Runnable catchingUp = () -> {};

  private volatile UnaryOperator<EventWriter> writing = writer -> writer;

  public ApiFixture(Path directory) throws IOException {
    this(directory, ScavengeConfig.DEFAULT);
  }

  ApiFixture(Path directory, ScavengeConfig scavenge) throws IOException {
    this(directory, scavenge, LIMITS);
  }

  ApiFixture(Path directory, ScavengeConfig scavenge, EventLimits limits) throws IOException {
    this(
        directory,
        scavenge,
        limits,
        new CallMemory(MemoryAccount.forRoles(Purpose.EVENT_DATA), new SystemClock()));
  }

  ApiFixture(Path directory, ScavengeConfig scavenge, EventLimits limits, CallMemory memory)
      throws IOException {
    this(NodeOnFiles.start(directory, config(limits).withScavenge(scavenge)), limits, memory);
  }

  ApiFixture(NodeOnFiles running, EventLimits limits, CallMemory memory) throws IOException {
    this.running = running;
    this.memory = memory;
    this.limits = limits;
    InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    node = running.node();
    EventServices services = services();
    persistent = PersistentGroups.start(ports());
    members =
        new MemberDiscovery(
            node.raft(),
            new NodeAddress("127.0.0.1", 1),
            node.tables(),
            member -> Optional.empty());
    List<BindableService> others = new ArrayList<>(operators());
    others.add(new KurrentApi(services).persistentSubscriptions(persistent));
    others.add(backup());
    server =
        NettyServerBuilder.forAddress(listen)
            .addListenAddress(listen)
            .maxInboundMessageSize(17 << 20)
            .permitKeepAliveTime(5, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .intercept(new ReadRightInterceptor())
            .addServices(new KurrentApi(services).definitions(others))
            .build()
            .start();
    channel = NettyChannelBuilder.forAddress("127.0.0.1", port()).usePlaintext().build();
  }

  static EventNodeConfig config() {
    return config(LIMITS);
  }

  private static EventNodeConfig config(EventLimits limits) {
    RaftNodeConfig raft =
        RaftNodeConfig.of(NODE, 9, Set.of(NODE))
            .withGroup(EventNodeConfig.GROUP)
            .withRetention(Retention.KEEP)
            .withSnapshots(new SnapshotPolicy(400, Long.MAX_VALUE, 0))
            .withWal(new WalConfig(8 << 20, 1 << 20, 1, 0))
            .withLimits(
                new NodeLimits(
                    5 << 20, 1000, 1000, 5000, 5000, 4096, Await.TIMEOUT, Duration.ofSeconds(2)));
    var index = new IndexConfig(3, 256, 1 << 16, 4, 64 << 10, Hashes::stream, 64 << 10);
    return new EventNodeConfig(raft, limits, () -> new SipHash(1, 2), index);
  }

  public EventServices services() {
    EventWriter writer = command -> writing.apply(node.writer()).write(command);
    var undeleting =
        new UndeletingWriter(
            new IdempotentWriter(writer, node.reader()),
            node.reader(),
            new Truncation(node.reader(), new SeededRandomness(3)));
    var queue = new WriteQueue(node.reader(), running.real().world().loops()::offload);
    return new EventServices(
        node.reader(),
        node.links(),
        queue.before(new MetadataOnlyWriter(undeleting, node.reader())),
        () -> {
          catchingUp.run();
          return node.raft().readIndex();
        },
        new View(),
        running.real().world().clock(),
        new SeededRandomness(1),
        limits,
        CallThreads.ANY,
        ApiConfig.DEFAULT,
        memory);
  }

  private List<BindableService> operators() {
    var outside =
        new Access.AccessContext(
            node.reader(),
            node.writer(),
            node.raft()::readIndex,
            running.real().world().clock(),
            new SeededRandomness(4),
            Map.of(),
            memory);
    return Access.open(outside).services(node.raft(), members, persistent, node.scavenging());
  }

  private BackupService backup() {
    return new BackupService(node.raft().log(), node.index(), node.heads(), services(), 9);
  }

  private EventReader failing() {
    return (EventReader)
        Proxy.newProxyInstance(
            EventReader.class.getClassLoader(),
            new Class<?>[] {EventReader.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("readStream")
                  && unreadable.test(String.valueOf(arguments[0]))) {
                throw new IOException("a segment is made again");
              }
              try {
                return method.invoke(node.reader(), arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private GroupContext ports() {
    return new GroupContext(
        failing(),
        node.links(),
        command -> writing.apply(node.writer()).write(command),
        node.raft()::readIndex,
        new View(),
        running.real().world().clock(),
        new SeededRandomness(2),
        limits.eventBytes(),
        node.raft()::fail,
        memory);
  }

  private final class ReadRightInterceptor implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      Context context =
          Context.current().withValue(ReadPermission.KEY, stream -> readRight.allows(stream));
      var counted =
          new ForwardingServerCall.SimpleForwardingServerCall<Q, R>(call) {
            @Override
            public void sendMessage(R message) {
              sender = Thread.currentThread();
              sent.incrementAndGet();
              super.sendMessage(message);
            }
          };
      return Contexts.interceptCall(context, counted, headers, next);
    }
  }

  private final class View implements ClusterView {
    @Override
    public List<Member> members() {
      return List.of(
          new Member(NODE, "127.0.0.1", port(), leads ? Role.LEADER : Role.FOLLOWER),
          new Member(OTHER, "127.0.0.1", otherPort(), leads ? Role.FOLLOWER : Role.LEADER));
    }

    @Override
    public long leaderTerm() {
      return leads ? 1 : 0;
    }
  }

  int port() {
    return ((InetSocketAddress) server.getListenSockets().getFirst()).getPort();
  }

  /**
   * Returns the other member's port. This server listens on it, because clients follow redirects.
   */
  public int otherPort() {
    return ((InetSocketAddress) server.getListenSockets().getLast()).getPort();
  }

  public EventNode node() {
    return node;
  }

  /** Intercepts subsequent writes. */
  public void writing(UnaryOperator<EventWriter> way) {
    writing = way;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
    try {
      server.awaitTermination(5, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    persistent.close();
    members.close();
    running.close();
  }
}
