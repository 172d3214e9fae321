package dev.trimaran.chaos.process.events;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * A client that writes to one stream. It appends one to three events at a time and waits for the
 * acknowledgment before the next append. If an append is not acknowledged, the client reconnects
 * and retries with the same event IDs. The client makes at least one append, even if it is stopped
 * immediately.
 */
final class Appender implements Runnable {

  private static final long TIMEOUT_SECONDS = 3;
  private static final int MAX_EVENTS_PER_APPEND = 3;

  private final String stream;
  private final Connection connection;
  private final Ledger ledger;
  private final OutageMeter meter;
  private final Duration pause;
  private final SplittableRandom random;
  private volatile boolean stopped;

  /** Creates a writer for the given stream. */
  Appender(String stream, Connection connection, Ledger ledger, OutageMeter meter, Pace pace) {
    this.stream = stream;
    this.connection = connection;
    this.ledger = ledger;
    this.meter = meter;
    this.pause = pace.pause();
    this.random = pace.random();
  }

  /**
   * The settings that control how often and what a writer appends.
   *
   * @param pause the pause after each acknowledgment
   * @param random generates the event IDs and the number of events per append
   */
  record Pace(Duration pause, SplittableRandom random) {}

  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    try {
      do {
        List<String> ids = new ArrayList<>();
        for (int remaining = random.nextInt(MAX_EVENTS_PER_APPEND); remaining >= 0; remaining--) {
          ids.add(new java.util.UUID(random.nextLong(), random.nextLong()).toString());
        }
        ledger.recordAttempt(ids);
        if (connection.call(channel -> appendAndRecord(channel, ids)).isEmpty()) {
          return; // The test has closed the connection.
        }
        Thread.sleep(pause);
      } while (!stopped);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Makes one attempt to append the events, and records the acknowledgment. */
  private AppendResp appendAndRecord(Channel channel, List<String> ids) {
    long startNanos = System.nanoTime();
    AppendResp response;
    try {
      response = append(channel, ids).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof StatusRuntimeException failure ? failure : e;
    }
    AppendResp.Success success = response.getSuccess();
    ledger.acknowledged(
        ids,
        new Ledger.EventLocation(
            stream, success.getCurrentRevision(), success.getPosition().getCommitPosition()));
    meter.recordAcknowledgment(startNanos, System.nanoTime());
    return response;
  }

  private CompletableFuture<AppendResp> append(Channel channel, List<String> ids) {
    CompletableFuture<AppendResp> future = new CompletableFuture<>();
    StreamObserver<AppendReq> call =
        StreamsGrpc.newStub(channel)
            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .append(
                new StreamObserver<>() {
                  @Override
                  public void onNext(AppendResp response) {
                    future.complete(response);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    future.completeExceptionally(failure);
                  }

                  @Override
                  public void onCompleted() {}
                });
    call.onNext(
        AppendReq.newBuilder()
            .setOptions(
                AppendReq.Options.newBuilder()
                    .setStreamIdentifier(streamIdentifier(stream))
                    .setAny(Empty.getDefaultInstance()))
            .build());
    for (String id : ids) {
      call.onNext(
          AppendReq.newBuilder()
              .setProposedMessage(
                  AppendReq.ProposedMessage.newBuilder()
                      .setId(UUID.newBuilder().setString(id))
                      .putMetadata("type", "written")
                      .putMetadata("content-type", "application/octet-stream")
                      .setData(ByteString.copyFromUtf8(id)))
              .build());
    }
    call.onCompleted();
    return future;
  }

  static StreamIdentifier streamIdentifier(String stream) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(stream)).build();
  }
}
