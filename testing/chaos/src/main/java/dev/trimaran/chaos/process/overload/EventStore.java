package dev.trimaran.chaos.process.overload;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests to the event store. */
final class EventStore implements Store {

  private static final int GROUPS = 40;
  private static final int BACKLOG_EVENTS = 200;

  /** Enough types to nearly fill the buffers of the table and the index. */
  private static final int FILLED_TYPES = 10_000;

  /** Events stay on the disk, so large events are replaced by empty ones after this much. */
  private static final long MAX_WRITTEN_BYTES = 1L << 30;

  private static final List<String> ONE_EVENT = List.of("written");
  private static final ByteString LARGE = ByteString.copyFrom(new byte[2_000_000]);
  private static final Empty EMPTY = Empty.getDefaultInstance();

  private final List<Node> nodes;
  private final Map<Node, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final AtomicLong writtenBytes = new AtomicLong();
  private final AtomicLong names = new AtomicLong();

  EventStore(List<Node> nodes) {
    this.nodes = nodes;
  }

  @Override
  public String name() {
    return "events";
  }

  @Override
  public void fill(Retries retries) throws InterruptedException {
    for (String stream : List.of("checked", "hot", "large")) {
      retries.run(
          "create a stream", node -> append(channel(node), stream, ONE_EVENT, ByteString.EMPTY));
    }
    for (int i = 0; i < BACKLOG_EVENTS; i += 10) {
      retries.run(
          "write a backlog",
          node ->
              append(
                  channel(node),
                  "backlog",
                  Collections.nCopies(10, "written"),
                  LARGE.substring(0, 50_000)));
    }
    retries.run("create groups", this::createGroups);
    for (int i = 0; i < FILLED_TYPES; i += 500) {
      retries.run("fill the event index", node -> appendToNewStream(channel(node), 500));
    }
  }

  private void createGroups(Node node) {
    var request = CreateReq.newBuilder();
    var options = request.getOptionsBuilder();
    options.getStreamBuilder().setStreamIdentifier(stream("backlog")).setStart(EMPTY);
    options
        .getSettingsBuilder()
        .setMessageTimeoutMs(2_000)
        .setMaxRetryCount(Integer.MAX_VALUE)
        .setLiveBufferSize(500)
        .setReadBatchSize(20)
        .setHistoryBufferSize(500)
        .setCheckpointAfterMs(2_000)
        .setMinCheckpointCount(10)
        .setMaxCheckpointCount(1_000)
        .setConsumerStrategy("RoundRobin");
    for (int i = 0; i < GROUPS; i++) {
      options.setGroupName("group-" + i);
      try {
        PersistentSubscriptionsGrpc.newBlockingStub(channel(node))
            .withDeadline(deadline())
            .create(request.build());
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
          throw e;
        }
      }
    }
  }

  @Override
  public long countMissingFill(Node node) {
    return Math.max(0, BACKLOG_EVENTS - readData(node, "backlog").size());
  }

  @Override
  public void write(Node node, int number) {
    append(channel(node), "checked", ONE_EVENT, ByteString.copyFromUtf8(Integer.toString(number)));
  }

  @Override
  public BitSet read(Node node, int limit) {
    var numbers = new BitSet();
    readData(node, "checked").forEach(data -> numbers.set(Integer.parseInt(data.toStringUtf8())));
    return numbers;
  }

  private List<ByteString> readData(Node node, String stream) {
    List<ByteString> data = new ArrayList<>();
    StreamsGrpc.newBlockingStub(channel(node))
        .withDeadline(deadline())
        .read(readRequest(stream))
        .forEachRemaining(response -> data.add(response.getEvent().getEvent().getData()));
    data.removeIf(ByteString::isEmpty);
    return data;
  }

  @Override
  public void writeLarge(Node node) {
    append(channel(node), "large", ONE_EVENT, LARGE);
  }

  @Override
  public List<Shape> shapes() {
    return List.of(
        new Shape("large events", this::largeEvents),
        new Shape("reads", EventStore::reads),
        new Shape("subscriptions", this::subscriptions),
        new Shape("groups", burst -> consume(burst, Integer.MAX_VALUE)),
        new Shape("new streams", this::newStreams));
  }

  private void largeEvents(Burst burst) {
    Channel channel = burst.channel(endpoint(burst));
    burst.start(10, 1, random -> append(channel, "large", ONE_EVENT, payload(LARGE.size())));
  }

  private static void reads(Burst burst) {
    for (String stream : List.of("backlog", "large")) {
      burst.repeatCall(50, endpoint(burst), StreamsGrpc.getReadMethod(), readRequest(stream));
    }
  }

  private void subscriptions(Burst burst) {
    subscribe(burst, 600, Integer.MAX_VALUE);
    Channel channel = burst.channel(endpoint(burst));
    burst.start(
        1,
        4,
        random -> {
          Thread.sleep(700);
          append(channel, "hot", ONE_EVENT, payload(400_000));
        });
  }

  private static void subscribe(Burst burst, int count, int maxResponses) {
    ReadReq.Builder request = readRequest("hot").toBuilder();
    request
        .getOptionsBuilder()
        .setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance())
        .getStreamBuilder()
        .setEnd(EMPTY);
    burst.open(
        endpoint(burst),
        StreamsGrpc.getReadMethod(),
        Collections.nCopies(count, request.build()),
        maxResponses);
  }

  /** The consumers acknowledge nothing, so the backlogs remain. Only the leader accepts them. */
  private void consume(Burst burst, int maxResponses) {
    var requests =
        IntStream.range(0, GROUPS)
            .mapToObj(i -> {
              var request = dev.trimaran.events.client.persistent.ReadReq.newBuilder();
              request
                  .getOptionsBuilder()
                  .setStreamIdentifier(stream("backlog"))
                  .setGroupName("group-" + i)
                  .setBufferSize(BACKLOG_EVENTS)
                  .getUuidOptionBuilder()
                  .setString(EMPTY);
              return request.build();
            })
            .toList();
    for (Node node : nodes) {
      burst.open(
          node.member().events(),
          PersistentSubscriptionsGrpc.getReadMethod(),
          requests,
          maxResponses);
    }
  }

  private void newStreams(Burst burst) {
    Channel channel = burst.channel(endpoint(burst));
    burst.repeat(32, random -> appendToNewStream(channel, 1 + random.nextInt(200)));
  }

  private void appendToNewStream(Channel channel, int newTypes) {
    List<String> types =
        Stream.generate(() -> "type" + names.incrementAndGet()).limit(newTypes).toList();
    append(channel, "new-" + names.incrementAndGet(), types, ByteString.EMPTY);
  }

  @Override
  public void stall(Burst burst) {
    subscribe(burst, 50, 1);
    consume(burst, 1);
    burst.open(
        endpoint(burst),
        StreamsGrpc.getReadMethod(),
        Collections.nCopies(50, readRequest("backlog")),
        0);
  }

  private ByteString payload(int bytes) {
    return writtenBytes.addAndGet(bytes) <= MAX_WRITTEN_BYTES
        ? LARGE.substring(0, bytes)
        : ByteString.EMPTY;
  }

  /** Appends one event for each type. */
  private static void append(Channel channel, String stream, List<String> types, ByteString data) {
    var call = StreamsGrpc.newBlockingV2Stub(channel).withDeadline(deadline()).append();
    try {
      var request = AppendReq.newBuilder();
      request.getOptionsBuilder().setStreamIdentifier(stream(stream)).setAny(EMPTY);
      call.write(request.build());
      for (String type : types) {
        request
            .getProposedMessageBuilder()
            .putMetadata("type", type)
            .putMetadata("content-type", "application/octet-stream")
            .setData(data)
            .getIdBuilder()
            .setString(UUID.randomUUID().toString());
        call.write(request.build());
      }
      call.halfClose();
      AppendResp response = call.read();
      if (response == null || !response.hasSuccess() || call.hasNext()) {
        throw Status.UNKNOWN
            .withDescription("unexpected response: " + response)
            .asRuntimeException();
      }
    } catch (StatusException e) {
      throw e.getStatus().asRuntimeException();
    } catch (InterruptedException e) {
      call.cancel("the client has stopped", e);
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.asRuntimeException();
    }
  }

  private static ReadReq readRequest(String stream) {
    var options = ReadReq.Options.newBuilder().setNoFilter(EMPTY).setCount(Long.MAX_VALUE);
    options.getStreamBuilder().setStreamIdentifier(stream(stream)).setStart(EMPTY);
    options.getUuidOptionBuilder().setString(EMPTY);
    return ReadReq.newBuilder().setOptions(options).build();
  }

  private static StreamIdentifier stream(String name) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(name)).build();
  }

  private static Deadline deadline() {
    return Deadline.after(10, TimeUnit.SECONDS);
  }

  private static String endpoint(Burst burst) {
    return burst.node().member().events();
  }

  private Channel channel(Node node) {
    return channels.computeIfAbsent(node, at -> at.connector().grpc(at.member().events()).build());
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}
