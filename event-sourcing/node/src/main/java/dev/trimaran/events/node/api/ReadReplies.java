package dev.trimaran.events.node.api;

import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.LinkTarget;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the response messages of a read and sends them in batches. A link event is returned
 * together with the event that it points to, provided that the client asked for this and may read
 * that event. Create the instance in the gRPC context of the call, and call {@link #send} after
 * adding the last message.
 */
final class ReadReplies {

  /**
   * The buffer size that triggers a send. It is small so that a slow reader holds little memory.
   */
  private static final int FLUSH_BYTES = 64 << 10;

  /** The typical size of an event message, excluding data and metadata. */
  private static final int OVERHEAD_BYTES = 256;

  private final EventReader reader;
  private final LinkReader links;
  private final int flushBytes;
  private final boolean resolve;
  private final FlowControlledSender<PackedMessages> out;
  private final EventEncoder encoder;
  private final ReplyBuffer buffer;
  private final ReadPermission readPermission = ReadPermission.KEY.get();

  ReadReplies(
      EventServices services, ReadOptions options, FlowControlledSender<PackedMessages> out) {
    this(services, options, out, FLUSH_BYTES);
  }

  /**
   * Creates an instance with a custom flush threshold.
   *
   * @param flushBytes the buffer size at which messages are sent without a call to {@link #send}
   */
  ReadReplies(
      EventServices services,
      ReadOptions options,
      FlowControlledSender<PackedMessages> out,
      int flushBytes) {
    this.flushBytes = flushBytes;
    this.reader = services.reader();
    this.links = services.links();
    this.buffer = new ReplyBuffer(services.config().packMark());
    this.resolve = options.resolveLinks();
    this.out = out;
    this.encoder = new EventEncoder(options.structured());
  }

  /** Reserves buffer space for the given events, to avoid repeated resizing. */
  void reserveFor(List<RecordedEvent> events) {
    long bytes = 0;
    for (RecordedEvent event : events) {
      bytes += OVERHEAD_BYTES + event.event().data().length + event.event().metadata().length;
    }
    buffer.reserve((int) Math.min(bytes, flushBytes));
  }

  /**
   * Adds an event.
   *
   * @return false if the event was skipped because it contains user passwords that the reader may
   *     not see
   */
  boolean event(RecordedEvent event) throws IOException, InterruptedException {
    if (StreamNames.isUserStream(event.stream()) && !readPermission.allows(event.stream())) {
      return false;
    }
    if (resolve && event.type().equals(LinkReader.Link.TYPE)) {
      encoder.write(target(event), event, buffer);
    } else {
      encoder.write(event, null, buffer);
    }
    sendWhenFull();
    return true;
  }

  void message(ReadResp message) throws InterruptedException {
    buffer.message(message);
    sendWhenFull();
  }

  /** Sends all messages that were added. */
  void send() throws InterruptedException {
    int sent = 0;
    while (sent < buffer.size() && !buffer.isEmpty()) {
      PackedMessages pack = buffer.pack(sent);
      out.send(pack);
      sent = pack.to();
    }
    buffer.clear();
  }

  private void sendWhenFull() throws InterruptedException {
    if (buffer.size() >= flushBytes) {
      send();
    }
  }

  private @Nullable RecordedEvent target(RecordedEvent link) throws IOException {
    LinkTarget target = LinkTarget.parse(link.event().data());
    return target != null && readPermission.allows(target.stream())
        ? target.read(reader, links)
        : null;
  }
}
