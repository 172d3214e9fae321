package dev.trimaran.events.node.api.append;

import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.call.WritePermission;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.api.protocol.ProposedMessages;
import dev.trimaran.events.node.api.protocol.Revisions;
import dev.trimaran.events.node.budget.BusyException;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.budget.PendingAppend;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One append within a {@code Streams.BatchAppend} call. The append's events can arrive in several
 * messages, called parts. After an error, further parts are ignored, and the error is sent to the
 * client when the final part has arrived.
 */
final class OpenAppend {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int OBJECT_BYTES = 1 << 10;

  private final EventServices services;

  /** The client's correlation id, which is echoed in the response. */
  final UUID correlation;

  /** The client's options, some of which are echoed in the response. */
  final BatchAppendReq.Options options;

  /** The memory of the events. */
  final PendingAppend memory;

  private final long deadlineNanos;
  private final EventBatch batch;
  private String stream = "";
  private ExpectedRevision expected = ExpectedRevision.ANY;
  private @Nullable StatusRuntimeException failure;

  /** The memory of the options and the error, while a rejected append awaits its final part. */
  private volatile @Nullable Claim remains;

  /** Creates the append. Must be called in the gRPC context of the call. */
  OpenAppend(EventServices services, UUID correlation, BatchAppendReq.Options options) {
    this.services = services;
    // Unknown fields would be retained and echoed, whatever their size.
    this.correlation =
        correlation.hasString()
            ? UUID.newBuilder().setString(correlation.getString()).build()
            : Ids.write(Ids.read(correlation), true);
    this.options = options;
    this.deadlineNanos = services.clock().nanoTime() + timeout(services, options).toNanos();
    this.memory = services.memory().newAppend();
    this.batch = new EventBatch(services.limits(), memory);
    try {
      stream = ProposedMessages.stream(options.getStreamIdentifier(), services.limits());
      checkPermission(stream);
      memory.reserve(ownBytes(), stream.length());
      expected =
          Revisions.expected(
              options.getExpectedStreamPositionCase().getNumber(), options.getStreamPosition());
    } catch (StatusRuntimeException | BusyException e) {
      reject(Failures.of(e));
    }
  }

  private static void checkPermission(String stream) {
    try {
      String rejection = WritePermission.KEY.get().denialReason(stream);
      if (!rejection.isEmpty()) {
        throw Failures.accessDenied(rejection);
      }
    } catch (IOException e) {
      throw Status.UNAVAILABLE
          .withDescription("cannot read the permissions: " + e.getMessage())
          .asRuntimeException();
    }
  }

  /** Returns the client's timeout, capped at the node's write timeout. */
  private static Duration timeout(EventServices services, BatchAppendReq.Options options) {
    Duration max = services.config().writeTimeout();
    Duration requested =
        switch (options.getDeadlineOptionCase()) {
          case DEADLINE ->
              Duration.ofSeconds(
                  clamped(options.getDeadline().getSeconds()), options.getDeadline().getNanos());
          case DEADLINE_21_10_0 -> {
            long seconds = clamped(options.getDeadline21100().getSeconds());
            long millis = seconds * 1_000 + options.getDeadline21100().getNanos() / 1_000_000;
            yield Duration.ofMillis(millis - services.clock().currentTimeMillis());
          }
          case DEADLINEOPTION_NOT_SET -> max;
        };
    return requested.compareTo(max) < 0 ? requested : max;
  }

  /**
   * Limits a number of seconds to the range of a protobuf timestamp, so that later arithmetic
   * cannot overflow.
   */
  private static long clamped(long seconds) {
    return Math.clamp(seconds, -315_576_000_000L, 315_576_000_000L);
  }

  void add(BatchAppendReq part) {
    if (failure != null) {
      return;
    }
    try {
      for (BatchAppendReq.ProposedMessage message : part.getProposedMessagesList()) {
        batch.add(
            message.getId(),
            message.getMetadataMap(),
            message.getCustomMetadata(),
            message.getData());
      }
    } catch (StatusRuntimeException | BusyException e) {
      reject(Failures.of(e));
    }
  }

  /**
   * Records that the client has yet to send the final part.
   *
   * @throws BusyException if there is no memory even to keep a rejection until then
   */
  void awaitParts(Consumer<BusyException> evict) {
    if (failure == null) {
      memory.awaitClient(evict);
    } else if (remains == null) {
      Claim claim = services.memory().subscriber(ownBytes());
      claim.awaitClient(evict);
      remains = claim;
    }
  }

  /** Records that no further part will arrive. */
  void finish() {
    Claim claim = remains;
    if (claim != null) {
      claim.close();
    }
  }

  /** Rejects the append and discards its events. */
  void reject(StatusRuntimeException reason) {
    failure = reason;
    batch.clear();
    memory.abandon();
  }

  /** Returns the error with which this append was rejected, or null if it has not been rejected. */
  @Nullable StatusRuntimeException failure() {
    return failure;
  }

  /** Returns the estimated size of the buffered events in bytes. */
  long bytes() {
    return batch.bytes();
  }

  /** Returns the heap that the append occupies without its events. */
  private long ownBytes() {
    return OBJECT_BYTES + 3L * options.getSerializedSize();
  }

  /** Returns the deadline on the node's monotonic clock. */
  long deadlineNanos() {
    return deadlineNanos;
  }

  /** Returns the milliseconds left until the deadline, or 0 if it has passed. */
  long remainingMillis() {
    return Math.max(0, (deadlineNanos - services.clock().nanoTime()) / NANOS_PER_MILLI);
  }

  boolean isEmpty() {
    return batch.events().isEmpty();
  }

  StreamAppend toStreamAppend() {
    return new StreamAppend(stream, expected, batch.events());
  }
}
