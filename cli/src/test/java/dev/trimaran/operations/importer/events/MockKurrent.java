package dev.trimaran.operations.importer.events;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.ListResp;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.ReadResp.ReadEvent.RecordedEvent;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.operations.connection.events.EventClient;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * A server that constructs replies in the shape of KurrentDB's: positions are byte offsets, the
 * events of a transaction share a commit position, times are in ticks, and system streams and links
 * are part of {@code $all}. {@link RecordedRepliesTest} compares the shape with that of a real
 * server.
 */
final class MockKurrent implements AutoCloseable {

  /** A time in 2020 with a fraction of a millisecond, in ticks. */
  static final long FIRST_TICKS = 16_000_000_000_001_234L;

  private static final long NO_POSITION = -1;

  final List<RecordedEvent> log = new CopyOnWriteArrayList<>();
  final List<SubscriptionInfo> groups = new CopyOnWriteArrayList<>();

  /** The methods that were called, each with its {@code requires-leader} header. */
  final Set<String> calls = ConcurrentHashMap.newKeySet();

  /** Counts down with each forward read of {@code $all}. The read that reaches 0 fails halfway. */
  final AtomicInteger readsUntilFailure = new AtomicInteger();

  /** Runs once, before the next read from the start of {@code $all}. */
  final AtomicReference<Runnable> beforeFirstPage = new AtomicReference<>(() -> {});

  /** Whether the server has the call that lists persistent subscriptions. */
  volatile boolean listsGroups = true;

  private final Set<LogPosition> recordPositions = ConcurrentHashMap.newKeySet();
  private final Server server;
  private long offset;

  MockKurrent() throws IOException {
    server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()))
            .addService(new Streams())
            .addService(new Groups())
            .intercept(new CallLog())
            .build()
            .start();
  }

  String url() {
    return "kurrentdb://127.0.0.1:" + server.getPort() + "?tls=false";
  }

  LogPosition add(String stream, long revision, String type, String data) {
    return add(stream, revision, type, data, offset);
  }

  /** Adds an event that a real server has returned. */
  void addAt(long position, RecordedEvent event) {
    log.add(event.toBuilder().setCommitPosition(position).setPreparePosition(position).build());
    recordPositions.add(position(log.getLast()));
  }

  /** Adds events whose commit record follows them, and returns their positions. */
  List<LogPosition> transaction(String stream, long... revisions) {
    long commit = offset + 1000L * revisions.length;
    List<LogPosition> positions =
        Arrays.stream(revisions)
            .mapToObj(revision -> add(stream, revision, "Paid", "{}", commit))
            .toList();
    offset = commit + 54;
    return positions;
  }

  private LogPosition add(String stream, long revision, String type, String data, long commit) {
    var event =
        RecordedEvent.newBuilder()
            .setStreamIdentifier(EventClient.identifier(stream))
            .setStreamRevision(revision)
            .setCommitPosition(commit)
            .setPreparePosition(offset)
            .putMetadata("type", type)
            .putMetadata(
                "content-type",
                data.startsWith("{") ? "application/json" : "application/octet-stream")
            .putMetadata("created", Long.toString(FIRST_TICKS + 10_000L * log.size()))
            .setCustomMetadata(ByteString.copyFromUtf8("{\"offset\":" + offset + "}"))
            .setData(ByteString.copyFromUtf8(data));
    event
        .getIdBuilder()
        .getStructuredBuilder()
        .setMostSignificantBits(-server.getPort())
        .setLeastSignificantBits(offset);
    log.add(event.build());
    offset += 131 + data.length();
    recordPositions.add(position(log.getLast()));
    return position(log.getLast());
  }

  private static LogPosition position(RecordedEvent event) {
    return new LogPosition(event.getCommitPosition(), event.getPreparePosition());
  }

  private Stream<RecordedEvent> select(ReadReq.Options options) {
    boolean backwards = options.getReadDirection() == ReadReq.Options.ReadDirection.Backwards;
    Stream<RecordedEvent> events = (backwards ? List.copyOf(log).reversed() : log).stream();
    if (options.hasStream()) {
      var stream = options.getStream();
      return events
          .filter(event -> event.getStreamIdentifier().equals(stream.getStreamIdentifier()))
          .filter(event ->
              !stream.hasRevision()
                  || (backwards
                      ? event.getStreamRevision() <= stream.getRevision()
                      : event.getStreamRevision() >= stream.getRevision()));
    }
    if (!options.getAll().hasPosition()) {
      return events;
    }
    var at = options.getAll().getPosition();
    var from = new LogPosition(at.getCommitPosition(), at.getPreparePosition());
    if (!recordPositions.contains(from)) {
      throw Status.INVALID_ARGUMENT
          .withDescription("no record starts at " + from)
          .asRuntimeException();
    }
    return events.filter(event -> !from.isAfter(position(event)));
  }

  ReadResp reply(RecordedEvent event, ReadReq.Options options) {
    var read = ReadResp.ReadEvent.newBuilder().setCommitPosition(event.getCommitPosition());
    if (options.getResolveLinks() && event.getMetadataOrThrow("type").equals("$>")) {
      read.setLink(event);
      linked(event.getData().toStringUtf8()).ifPresent(read::setEvent);
    } else {
      read.setEvent(event);
    }
    if (options.hasStream()) {
      // Older servers report positions only in reads of $all. Newer ones omit them for
      // transactions.
      read.setNoPosition(StoreClient.EMPTY);
      if (read.hasEvent()) {
        read.getEventBuilder().setCommitPosition(NO_POSITION).setPreparePosition(NO_POSITION);
      }
      if (read.hasLink()) {
        read.getLinkBuilder().setCommitPosition(NO_POSITION).setPreparePosition(NO_POSITION);
      }
    }
    return ReadResp.newBuilder().setEvent(read).build();
  }

  private Optional<RecordedEvent> linked(String name) {
    return log.stream().filter(event -> LogEvent.of(event).name().equals(name)).findFirst();
  }

  private final class Streams extends StreamsGrpc.StreamsImplBase {
    @Override
    public void read(ReadReq request, StreamObserver<ReadResp> replies) {
      ReadReq.Options options = request.getOptions();
      if (options.getAll().hasStart()) {
        beforeFirstPage.getAndSet(() -> {}).run();
      }
      List<RecordedEvent> events;
      try {
        events = select(options).limit(options.getCount()).toList();
      } catch (StatusRuntimeException e) {
        replies.onError(e);
        return;
      }
      boolean fails =
          options.hasAll()
              && !options.getAll().hasEnd()
              && readsUntilFailure.decrementAndGet() == 0;
      events.stream()
          .limit(fails ? events.size() / 2 : events.size())
          .forEach(event -> replies.onNext(reply(event, options)));
      if (events.isEmpty() && options.hasStream()) {
        replies.onNext(
            ReadResp.newBuilder()
                .setStreamNotFound(ReadResp.StreamNotFound.getDefaultInstance())
                .build());
      }
      if (fails) {
        replies.onError(
            Status.UNAVAILABLE.withDescription("Server Is Not Ready").asRuntimeException());
      } else {
        replies.onCompleted();
      }
    }
  }

  private final class Groups extends PersistentSubscriptionsGrpc.PersistentSubscriptionsImplBase {
    @Override
    public void list(ListReq request, StreamObserver<ListResp> replies) {
      if (!listsGroups) {
        super.list(request, replies);
        return;
      }
      replies.onNext(ListResp.newBuilder().addAllSubscriptions(groups).build());
      replies.onCompleted();
    }
  }

  private final class CallLog implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      String leader =
          headers.get(Metadata.Key.of("requires-leader", Metadata.ASCII_STRING_MARSHALLER));
      calls.add(call.getMethodDescriptor().getBareMethodName() + " " + leader);
      return next.startCall(call, headers);
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
