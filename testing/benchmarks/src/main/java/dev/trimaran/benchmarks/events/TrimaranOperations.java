package dev.trimaran.benchmarks.events;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.Protobuf;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.AppendRecordsRequest;
import dev.trimaran.events.client.records.ConsistencyCheck;
import dev.trimaran.events.client.records.SchemaFormat;
import dev.trimaran.events.client.records.SchemaInfo;
import dev.trimaran.events.client.records.StreamsServiceGrpc;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Runs the operations over KurrentDB's protocol. Reads and appends to one stream use the load
 * generator. The other operations use gRPC's own client, which can wait for one call from another.
 */
final class TrimaranOperations extends OperationClient {

  private static final int EVENT_TAG = Protobuf.tag(1);
  private static final int CAUGHT_UP_TAG = Protobuf.tag(8);

  /**
   * Leaves the responses to {@link EventParser}, which decodes the same fields as the JDBC client.
   */
  private static final MethodDescriptor<ReadReq, byte[]> READ =
      StreamsGrpc.getReadMethod().toBuilder(
              StreamsGrpc.getReadMethod().getRequestMarshaller(), new Bytes())
          .build();

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream message) {
      try {
        return message.readNBytes(message.available());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private final TrimaranSystem system;
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final ManagedChannel channel;
  private final BlockingQueue<BatchAppendResp> results = new LinkedBlockingQueue<>();
  private final ClientCall<BatchAppendReq, BatchAppendResp> appends;
  private final SplittableRandom random = new SplittableRandom();

  TrimaranOperations(TrimaranSystem system) {
    this.system = system;
    this.channel = connect();
    this.appends = start(channel, StreamsGrpc.getBatchAppendMethod(), results::add);
  }

  private ManagedChannel connect() {
    channels.add(
        Connector.CLEAR_TEXT.grpc(system.leader()).directExecutor().disableRetry().build());
    return channels.getLast();
  }

  private static <Q, R> ClientCall<Q, R> start(
      ManagedChannel connection, MethodDescriptor<Q, R> method, Consumer<R> responses) {
    ClientCall<Q, R> call = connection.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<R>() {
          @Override
          public void onMessage(R response) {
            responses.accept(response);
          }
        },
        new Metadata());
    call.request(Integer.MAX_VALUE);
    return call;
  }

  @Override
  void append(List<String> streams, long length, String type, int events, byte[] data)
      throws IOException, InterruptedException {
    ByteString payload = UnsafeByteOperations.unsafeWrap(data);
    if (streams.size() > 1) {
      appendRecords(streams, length, type, events, payload);
      return;
    }
    var request = BatchAppendReq.newBuilder().setCorrelationId(newId()).setIsFinal(true);
    var options =
        request
            .getOptionsBuilder()
            .setStreamIdentifier(OperationReads.identifier(streams.getFirst()));
    if (length == 0) {
      options.setNoStream(com.google.protobuf.Empty.getDefaultInstance());
    } else {
      options.setStreamPosition(length - 1);
    }
    var event =
        BatchAppendReq.ProposedMessage.newBuilder()
            .putMetadata("type", type)
            .putMetadata("content-type", "application/octet-stream")
            .setData(payload);
    for (int i = 0; i < events; i++) {
      request.addProposedMessages(event.setId(newId()));
    }
    appends.sendMessage(request.build());
    BatchAppendResp result = results.poll(TIMEOUT_SECONDS, SECONDS);
    if (result == null || !result.hasSuccess()) {
      throw new IOException("an append failed: " + (result == null ? "no response" : result));
    }
  }

  private UUID.Builder newId() {
    return UUID.newBuilder()
        .setStructured(
            UUID.Structured.newBuilder()
                .setMostSignificantBits(random.nextLong())
                .setLeastSignificantBits(random.nextLong()));
  }

  private void appendRecords(
      List<String> streams, long length, String type, int events, ByteString data) {
    var request = AppendRecordsRequest.newBuilder();
    var schema = SchemaInfo.newBuilder().setName(type).setFormat(SchemaFormat.SCHEMA_FORMAT_BYTES);
    var record = AppendRecord.newBuilder().setSchema(schema).setData(data);
    for (String stream : streams) {
      var state =
          ConsistencyCheck.StreamStateCheck.newBuilder()
              .setStream(stream)
              .setExpectedState(length - 1);
      request.addChecks(ConsistencyCheck.newBuilder().setStreamState(state));
      for (int i = 0; i < events; i++) {
        request.addRecords(record.setStream(stream));
      }
    }
    var _ = StreamsServiceGrpc.newBlockingStub(channel).appendRecords(request.build());
  }

  @Override
  LoadResult measureReads(
      Operation.Read read, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    return system.runOneClient(new OperationReads(read), ramp, window, probe);
  }

  @Override
  LoadResult measureAppends(
      Operation.Append append, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    return append.streams() > 1
        ? super.measureAppends(append, ramp, window, probe)
        : system.runOneClient(
            new BatchAppends(prefix, 1, append.events(), append.dataBytes()), ramp, window, probe);
  }

  @Override
  boolean catchUp(Operation.History history, int events) throws InterruptedException {
    var received = new Semaphore(0);
    var caughtUp = new Semaphore(0);
    ClientCall<?, ?> call =
        subscribe(channel, history.stream, history.events - events, received, caughtUp);
    boolean isLive = caughtUp.tryAcquire(TIMEOUT_SECONDS, SECONDS);
    call.cancel("the subscriber has finished", null);
    return isLive && received.availablePermits() == events;
  }

  @Override
  void subscribe(List<String> streams, Semaphore received)
      throws IOException, InterruptedException {
    ManagedChannel connection = connect();
    var caughtUp = new Semaphore(0);
    streams.forEach(stream -> subscribe(connection, stream, 0, received, caughtUp));
    if (!caughtUp.tryAcquire(streams.size(), TIMEOUT_SECONDS, SECONDS)) {
      throw new IOException("the subscriptions did not start");
    }
  }

  private static ClientCall<?, ?> subscribe(
      ManagedChannel connection, String stream, long from, Semaphore received, Semaphore caughtUp) {
    var parser = new EventParser();
    ClientCall<ReadReq, byte[]> call =
        start(
            connection,
            READ,
            response -> {
              if (response[0] == EVENT_TAG) {
                parser.parse(response);
                received.release();
              } else if (response[0] == CAUGHT_UP_TAG) {
                caughtUp.release();
              }
            });
    call.sendMessage(OperationReads.subscription(stream, from));
    call.halfClose();
    return call;
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
