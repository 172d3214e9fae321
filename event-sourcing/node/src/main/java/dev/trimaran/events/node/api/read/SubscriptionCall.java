package dev.trimaran.events.node.api.read;

import com.google.protobuf.Timestamp;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.subscription.AllSubscription;
import dev.trimaran.events.core.subscription.StreamSubscription;
import dev.trimaran.events.core.subscription.SubscriptionSink;
import dev.trimaran.events.node.api.call.CallHeaders;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.model.EventReader;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Serves a catch-up subscription: a confirmation message followed by an unbounded sequence of
 * events. The subscription ends when the client disconnects or the stream is permanently deleted.
 * If the client asked to be served by the leader, the subscription also ends when this node loses
 * leadership.
 *
 * <p>A method that waits for events must not have a page in a local variable. The interpreter keeps
 * such a page reachable after its last use, when the memory account no longer counts it.
 */
final class SubscriptionCall implements SubscriptionSink {

  /** How often an idle subscription checks whether its client has disconnected. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final EventServices services;
  private final ReadOptions options;
  private final MeteredSender<PackedMessages> out;
  private final ReadReplies replies;
  private final ReadableStreams streams;
  private final boolean leaderOnly = CallHeaders.isLeaderRequired();

  SubscriptionCall(
      EventServices services,
      ReadOptions options,
      MeteredSender<PackedMessages> out,
      ReadReplies replies) {
    this.services = services;
    this.options = options;
    this.out = out;
    this.replies = replies;
    this.streams = new ReadableStreams(services);
  }

  void run() throws IOException, InterruptedException {
    // Determine the start before sending the confirmation. Otherwise, a subscription that starts at
    // the current end could miss an event that the client appends right after the confirmation.
    long after = after();
    send(
        ReadResp.newBuilder()
            .setConfirmation(
                ReadResp.SubscriptionConfirmation.newBuilder()
                    .setSubscriptionId(Ids.text(EventId.random(services.randomness()))))
            .build());
    replies.endPage();
    if (options.readsAll()) {
      followAll(after);
    } else {
      followStream(after);
    }
  }

  /** Returns the position or revision after which the subscription starts. */
  private long after() throws IOException {
    boolean fromEnd = options.from() == Long.MAX_VALUE;
    if (options.readsAll()) {
      streams.checkPosition(options.from(), 0);
      return fromEnd ? services.reader().nextPosition() - 1 : options.from();
    }
    streams.checkSubscribable(options.stream(), options.from());
    return fromEnd ? streams.state(options.stream()).revision() : options.from();
  }

  private void followAll(long after) throws IOException, InterruptedException {
    var subscription =
        new AllSubscription(after, streams.residualFilter(options.filter()), options.interval());
    while (isRunning()) {
      boolean isAtEnd = addAllPage(subscription);
      replies.endPage();
      if (isAtEnd) {
        services.reader().awaitBeyond(subscription.next(), POLL_INTERVAL);
      }
    }
  }

  /** Adds the next page to the replies, and returns whether it reached the end of the log. */
  private boolean addAllPage(AllSubscription subscription)
      throws IOException, InterruptedException {
    EventReader.AllPage page =
        replies.nextAllPage(bytes ->
            streams.all(
                options,
                subscription.selector(),
                subscription.next(),
                services.config().pageEvents(),
                bytes));
    long logEnd =
        page.end() ? page.next() : Math.max(page.next(), services.reader().nextPosition());
    subscription.page(page.events(), page.next(), logEnd, this);
    return page.end();
  }

  private void followStream(long after) throws IOException, InterruptedException {
    EventReader reader = services.reader();
    if (streams.state(options.stream()).kind() == StreamState.Kind.TOMBSTONED) {
      throw Failures.streamDeleted(options.stream());
    }
    var subscription = new StreamSubscription(after);
    while (isRunning()) {
      long logEnd = reader.nextPosition();
      OptionalLong end = addStreamPage(subscription);
      replies.endPage();
      if (end.isPresent() && streams.state(options.stream()).revision() <= end.getAsLong()) {
        reader.awaitChange(options.stream(), logEnd, POLL_INTERVAL);
      }
    }
  }

  /**
   * Adds the next page to the replies.
   *
   * @return the stream's last revision if the page reached the end of the stream
   */
  private OptionalLong addStreamPage(StreamSubscription subscription)
      throws IOException, InterruptedException {
    EventReader.StreamPage page =
        replies.nextStreamPage(bytes ->
            streams.stream(options, subscription.next(), services.config().pageEvents(), bytes));
    long last = page.state().revision();
    switch (page.state().kind()) {
      case TOMBSTONED -> throw Failures.streamDeleted(options.stream());
      case ABSENT, SOFT_DELETED ->
          subscription.page(List.of(), subscription.next(), true, last, this);
      case LIVE -> subscription.page(page.events(), page.next(), page.end(), last, this);
    }
    boolean isAtEnd = page.end() || page.state().kind() != StreamState.Kind.LIVE;
    return isAtEnd ? OptionalLong.of(last) : OptionalLong.empty();
  }

  private boolean isRunning() {
    if (leaderOnly && !services.cluster().isLeader()) {
      throw ReadCall.leaderChanged();
    }
    if (out.isCancelled()) {
      throw Status.CANCELLED.withDescription("the client has disconnected").asRuntimeException();
    }
    return true;
  }

  // ---- messages to the subscriber

  @Override
  public void event(RecordedEvent event) {
    try {
      replies.event(event);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw stopped();
    }
  }

  @Override
  public void checkpoint(long position) {
    send(
        ReadResp.newBuilder()
            .setCheckpoint(
                ReadResp.Checkpoint.newBuilder()
                    .setCommitPosition(Positions.toClient(position))
                    .setPreparePosition(Positions.toClient(position))
                    .setTimestamp(now()))
            .build());
  }

  @Override
  public void caughtUp(long last) {
    var message = ReadResp.CaughtUp.newBuilder().setTimestamp(now());
    if (last >= 0 && options.readsAll()) {
      message.setPosition(position(last));
    } else if (last >= 0) {
      message.setStreamRevision(last);
    }
    send(ReadResp.newBuilder().setCaughtUp(message).build());
  }

  @Override
  public void fellBehind(long last) {
    var message = ReadResp.FellBehind.newBuilder().setTimestamp(now());
    if (last >= 0 && options.readsAll()) {
      message.setPosition(position(last));
    } else if (last >= 0) {
      message.setStreamRevision(last);
    }
    send(ReadResp.newBuilder().setFellBehind(message).build());
  }

  private static ReadResp.Position position(long last) {
    long commit = Positions.toClient(last);
    return ReadResp.Position.newBuilder()
        .setCommitPosition(commit)
        .setPreparePosition(commit)
        .build();
  }

  private Timestamp now() {
    long millis = services.clock().currentTimeMillis();
    return Timestamp.newBuilder()
        .setSeconds(Math.floorDiv(millis, 1_000))
        .setNanos((int) Math.floorMod(millis, 1_000L) * 1_000_000)
        .build();
  }

  private void send(ReadResp message) {
    try {
      replies.message(message);
    } catch (InterruptedException e) {
      throw stopped();
    }
  }

  private static StatusRuntimeException stopped() {
    Thread.currentThread().interrupt();
    return Status.UNAVAILABLE.withDescription("the node is stopping").asRuntimeException();
  }
}
