package dev.trimaran.events.node.api.read;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.KnownTargets;
import java.io.IOException;

/**
 * The progress of a client's read of one stream. The events are fetched in batches, called pages.
 * For each page, call {@link #read} and then {@link #send}.
 */
final class StreamRead {

  private final ReadableStreams streams;
  private final ReadOptions options;
  private final ReadReplies replies;
  private long from;
  private long remaining;
  private boolean first = true;

  StreamRead(ReadableStreams streams, ReadOptions options, ReadReplies replies) {
    this.streams = streams;
    this.options = options;
    this.replies = replies;
    this.from = Math.max(0, options.from());
    this.remaining = options.count();
  }

  /** Reads the next page. */
  ReadableStreams.Page read(int pageEvents, int pageBytes) throws IOException {
    int max = (int) Math.clamp(remaining, 1, pageEvents);
    ReadableStreams.Page page = streams.stream(options, from, max, pageBytes);
    return page.content().state().kind() == StreamState.Kind.ABSENT
            && options.stream().equals(StreamNames.USERS)
        ? new ReadableStreams.Page(DefaultUsers.read(from, options.direction()), KnownTargets.NONE)
        : page;
  }

  /** Returns whether a page is the last page of this read. */
  boolean isLast(StreamPage page) {
    return page.end() || page.events().size() >= remaining;
  }

  /** Sends the page that the most recent call to {@link #read} returned. */
  void send(StreamPage page) throws IOException, InterruptedException {
    if (first && !exists(page.state())) {
      return;
    }
    boolean sendsPositions = options.compatibility() > 0;
    if (first && page.events().isEmpty() && sendsPositions && page.first() > from) {
      replies.message(ReadResp.newBuilder().setFirstStreamPosition(page.first()).build());
    }
    boolean last = isLast(page);
    replies.reserveFor(page.events());
    for (RecordedEvent event : page.events()) {
      if (remaining > 0) {
        replies.event(event);
        remaining--;
      }
    }
    if (last && sendsPositions) {
      long revision = Math.max(0, page.state().revision());
      replies.message(ReadResp.newBuilder().setLastStreamPosition(revision).build());
    }
    first = false;
    from = page.next();
  }

  /**
   * Returns whether the stream exists. If it does not, sends a stream-not-found message to the
   * client.
   */
  private boolean exists(StreamState state) throws InterruptedException {
    return switch (state.kind()) {
      case LIVE -> true;
      case TOMBSTONED -> throw Failures.streamDeleted(options.stream());
      case ABSENT, SOFT_DELETED -> {
        replies.message(
            ReadResp.newBuilder()
                .setStreamNotFound(
                    ReadResp.StreamNotFound.newBuilder()
                        .setStreamIdentifier(
                            StreamIdentifier.newBuilder()
                                .setStreamName(ByteString.copyFromUtf8(options.stream()))))
                .build());
        yield false;
      }
    };
  }
}
