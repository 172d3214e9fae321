package dev.trimaran.raft.kv.api;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.config.AuthConfig;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.api.config.KvApiConfig;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.util.MutableHandlerRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Serves the API of a {@link LocalNode} on a loopback port. The test advances the clock. */
public final class ApiFixture implements AutoCloseable {

  /** The interval of watch progress notifications. It elapses only if a test advances the clock. */
  public static final Duration NOTICES = Duration.ofMinutes(10);

  private final AtomicLong offset = new AtomicLong();
  private volatile LongSupplier nanos = System::nanoTime;
  public final KvMachine machine;
  public final LocalNode node;
  public final LocalMembership membership = new LocalMembership();
  public final MutableHandlerRegistry laterServices = new MutableHandlerRegistry();
  public final KvApi api;
  public final ManagedChannel channel;
  private final Server server;

  public ApiFixture(KvLimits limits) throws IOException {
    this(limits, Optional.empty(), new HistoryRetention.All());
  }

  public ApiFixture(KvLimits limits, Optional<String> rootPassword, HistoryRetention retention)
      throws IOException {
    this(limits, rootPassword, retention, _ -> {});
  }

  /** Calls {@code beforeStart} to set up the node's state before the API starts. */
  public ApiFixture(
      KvLimits limits,
      Optional<String> rootPassword,
      HistoryRetention retention,
      Consumer<LocalNode> beforeStart)
      throws IOException {
    this(limits, MemoryAccount.forRoles(Purpose.KV_DATA), rootPassword, retention, beforeStart);
  }

  /** Creates a node whose memory limits are derived from the given heap size. */
  public static ApiFixture withHeap(long heapBytes) throws IOException {
    MemoryPlan plan = MemoryPlan.of(heapBytes, Set.of(Purpose.KV_DATA));
    return new ApiFixture(
        new KvLimits(plan.kvBytes(), KvLimits.DEFAULT.maxLeases(), Integer.MAX_VALUE),
        new MemoryAccount(plan),
        Optional.empty(),
        new HistoryRetention.All(),
        _ -> {});
  }

  private ApiFixture(
      KvLimits limits,
      MemoryAccount memory,
      Optional<String> rootPassword,
      HistoryRetention retention,
      Consumer<LocalNode> beforeStart)
      throws IOException {
    var auth =
        new AuthConfig(
            AuthConfig.DEFAULT.tokenTtl(), AuthConfig.MIN_BCRYPT_COST, true, rootPassword);
    machine = new KvMachine(limits, memory);
    node = new LocalNode(machine);
    beforeStart.accept(node);
    Clock clock =
        new Clock() {
          @Override
          public long nanoTime() {
            return nanos.getAsLong() + offset.get();
          }

          @Override
          public long currentTimeMillis() {
            return System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(offset.get());
          }
        };
    ApiLimits api =
        new ApiLimits(1_572_864, 128, limits.quotaBytes(), Duration.ofSeconds(1), NOTICES);
    this.api =
        new KvApi(
            node,
            machine,
            clock,
            new SeededRandomness(1),
            new KvApiConfig(99, LocalNode.SELF, membership, "3.4.23", api, retention, auth));
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .directExecutor()
            .maxInboundMessageSize(api.maxMessageBytes())
            .addServices(this.api.services())
            .fallbackHandlerRegistry(laterServices)
            .build()
            .start();
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
            .usePlaintext()
            .flowControlWindow(1 << 20)
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .directExecutor()
            .build();
  }

  public ApiFixture() throws IOException {
    this(KvLimits.DEFAULT);
  }

  /** From now on, the monotonic clock advances only by {@link #pass}, and by 1 ns for each read. */
  public void stopClock() {
    nanos = new AtomicLong(System.nanoTime())::incrementAndGet;
  }

  public void pass(Duration time) {
    offset.addAndGet(time.toNanos());
  }

  /** Asserts that the call fails with exactly this status code and message. */
  public static void assertRefused(Status.Code code, String text, ThrowingCallable call) {
    Assertions.assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> {
              Assertions.assertThat(e.getStatus().getDescription()).isEqualTo(text);
              Assertions.assertThat(e.getStatus().getCode()).isEqualTo(code);
            });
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
    api.close();
  }
}
