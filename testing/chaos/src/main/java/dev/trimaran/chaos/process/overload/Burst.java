package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.Node;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The clients that overload one node in one way, until the burst is stopped. */
final class Burst {

  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration PAUSE_AFTER_ERROR = Duration.ofMillis(250);
  private static final int STREAMS_PER_CONNECTION = 50;

  /** Parsing the responses would take the CPU and the memory that the nodes need. */
  private static final MethodDescriptor.Marshaller<Boolean> DISCARD =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(Boolean value) {
          return InputStream.nullInputStream();
        }

        @Override
        public Boolean parse(InputStream stream) {
          return true;
        }
      };

  @FunctionalInterface
  interface Action {
    void run(SplittableRandom random) throws IOException, InterruptedException;
  }

  @FunctionalInterface
  interface Session {
    void run(Wire wire, SplittableRandom random) throws IOException, InterruptedException;
  }

  private final Node node;
  private final Tally tally;
  private final SplittableRandom seeds;
  private final List<Thread> threads = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private volatile boolean isStopped;

  Burst(Node node, Tally tally, SplittableRandom seeds) {
    this.node = node;
    this.tally = tally;
    this.seeds = seeds;
  }

  Node node() {
    return node;
  }

  void countReply() {
    tally.countReply();
  }

  /** Starts clients that each repeat a request. */
  void repeat(int clients, Action request) {
    start(clients, Integer.MAX_VALUE, request);
  }

  /** Starts clients that each make a number of attempts. */
  void start(int clients, int attempts, Action request) {
    for (int i = 0; i < clients; i++) {
      SplittableRandom random = seeds.split();
      threads.add(Thread.startVirtualThread(() -> runClient(attempts, request, random)));
    }
  }

  private void runClient(int attempts, Action request, SplittableRandom random) {
    try {
      for (int attempt = 0; attempt < attempts && !isStopped; attempt++) {
        try {
          request.run(random);
          tally.countReply();
          Thread.sleep(PAUSE);
        } catch (IOException | StatusRuntimeException e) {
          countError(e);
          Thread.sleep(PAUSE_AFTER_ERROR);
        }
      }
    } catch (InterruptedException e) {
      // The burst has been stopped.
    }
  }

  private void countError(Throwable error) {
    if (!isStopped) {
      tally.countError(error);
    }
  }

  /** Returns an action that runs a session on a new connection. */
  static Action connected(int port, Session session) {
    return random -> {
      try (var wire = new Wire(port)) {
        session.run(wire, random);
      }
    };
  }

  /** Opens connections that send some bytes, and then neither send nor read. */
  void hold(int connections, int port, byte[] bytes) {
    start(
        connections,
        1,
        connected(
            port,
            (wire, random) -> {
              wire.send(bytes);
              Thread.sleep(Long.MAX_VALUE);
            }));
  }

  Channel channel(String endpoint) {
    channels.add(
        node.connector()
            .grpc(endpoint)
            .flowControlWindow(256 << 10)
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build());
    return channels.getLast();
  }

  /** Starts clients that each repeat a gRPC call, and read all its responses. */
  <Q> void repeatCall(int clients, String endpoint, MethodDescriptor<Q, ?> method, Q request) {
    Channel channel = channel(endpoint);
    repeat(
        clients,
        random ->
            ClientCalls.blockingServerStreamingCall(newCall(channel, method), request)
                .forEachRemaining(response -> {}));
  }

  /** Opens a gRPC call for each request, and reads up to {@code maxResponses} from each call. */
  <Q> void open(
      String endpoint, MethodDescriptor<Q, ?> method, List<Q> requests, int maxResponses) {
    for (int i = 0; i < requests.size(); i++) {
      Channel channel = i % STREAMS_PER_CONNECTION == 0 ? channel(endpoint) : channels.getLast();
      ClientCall<Q, Boolean> call = newCall(channel, method);
      call.start(new Counter(), new Metadata());
      if (maxResponses > 0) {
        call.request(maxResponses);
      }
      call.sendMessage(requests.get(i));
      if (method.getType().clientSendsOneMessage()) {
        call.halfClose();
      }
    }
  }

  private static <Q> ClientCall<Q, Boolean> newCall(
      Channel channel, MethodDescriptor<Q, ?> method) {
    return channel.newCall(
        method.toBuilder(method.getRequestMarshaller(), DISCARD).build(),
        CallOptions.DEFAULT.withExecutor(Runnable::run));
  }

  /** Closes all connections. Interrupting a virtual thread closes the socket that it waits for. */
  void stop() throws InterruptedException {
    isStopped = true;
    channels.forEach(ManagedChannel::shutdownNow);
    threads.forEach(Thread::interrupt);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private final class Counter extends ClientCall.Listener<Boolean> {
    @Override
    public void onMessage(Boolean message) {
      tally.countReply();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (!status.isOk()) {
        countError(status.asException());
      }
    }
  }
}
