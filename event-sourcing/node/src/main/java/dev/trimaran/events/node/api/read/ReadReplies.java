package dev.trimaran.events.node.api.read;

import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.core.group.EventSizes;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.call.ReadPermission;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.api.reply.ReplyBuffer;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.KnownTargets;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.LinkTarget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the response messages of a read and sends them in batches. A link event is returned
 * together with the event that it points to, provided that the client asked for this and may read
 * that event. Create the instance in the gRPC context of the call, and call {@link #send} after
 * adding the last message.
 */
final class ReadReplies implements AutoCloseable {

  /**
   * The buffer size that triggers a send. It is small so that a slow reader holds little memory.
   */
  private static final int FLUSH_BYTES = 64 << 10;

  /** The typical size of an event message, excluding data and metadata. */
  private static final int OVERHEAD_BYTES = 256;

  /** The room for the event that takes the buffer beyond its flush size. */
  private static final int LAST_EVENT_BYTES = 2 << 10;

  private final EventReader reader;
  private final LinkReader links;
  private final int flushBytes;
  private final boolean resolve;
  private final MeteredSender<PackedMessages> out;
  private final EventEncoder encoder;
  private final ReplyBuffer buffer;
  private final int pageBytes;
  private final Claim page;
  private final Claim linked;
  private final ReadPermission readPermission = ReadPermission.KEY.get();
  private KnownTargets targets = KnownTargets.NONE;
  private boolean hasReadPage;

  ReadReplies(EventServices services, ReadOptions options, MeteredSender<PackedMessages> out) {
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
      MeteredSender<PackedMessages> out,
      int flushBytes) {
    this.flushBytes = flushBytes;
    this.reader = services.reader();
    this.links = services.links();
    this.buffer = new ReplyBuffer(services.config().packMark());
    this.resolve = options.resolveLinks();
    this.out = out;
    this.pageBytes = services.config().pageBytes();
    this.page = services.memory().pages().newClaim();
    this.linked = services.memory().targets().newClaim();
    this.encoder = new EventEncoder(options.structured());
  }

  EventReader.AllPage nextAllPage(Claim.Read<EventReader.AllPage> read)
      throws IOException, InterruptedException {
    return nextPage(read, found -> EventSizes.of(found.events()));
  }

  EventReader.StreamPage nextStreamPage(Claim.Read<ReadableStreams.Page> read)
      throws IOException, InterruptedException {
    ReadableStreams.Page found = nextPage(read, ReadableStreams.Page::heapBytes);
    targets = found.targets();
    return found.content();
  }

  /** Reads a page when the client is ready for it, and counts the page until {@link #endPage}. */
  private <P> P nextPage(Claim.Read<P> read, ToLongFunction<P> heapBytes)
      throws IOException, InterruptedException {
    // Virtual threads are not preempted, and a read whose filter matches few events can run for a
    // long time without blocking. Most reads have one page, and a yield wakes another carrier.
    if (hasReadPage) {
      Thread.yield();
    }
    hasReadPage = true;
    out.awaitReady();
    return page.read(pageBytes, read, heapBytes, out::isCancelled);
  }

  /** Sends all messages that were added, and releases the page. */
  void endPage() throws InterruptedException {
    send();
    buffer.trim();
    encoder.trim();
    targets = KnownTargets.NONE;
    page.set(0);
  }

  /** Reserves buffer space for the given events, to avoid repeated resizing. */
  void reserveFor(List<RecordedEvent> events) {
    long bytes = 0;

    for (int i = 0; i < events.size() && bytes < flushBytes; i++) {
      ProposedEvent event = events.get(i).event();
      bytes += OVERHEAD_BYTES + event.data().length + event.metadata().length;
    }
    buffer.reserve((int) (bytes < flushBytes ? bytes : flushBytes + LAST_EVENT_BYTES));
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
      out.awaitReady(page); // A stalled client must not hold a target.
      encoder.write(target(event), event, buffer);
    } else {
      encoder.write(event, null, buffer);
    }
    sendWhenFull();
    if (linked.bytes() > 0) {
      linked.set(0);
    }
    return true;
  }

  void message(ReadResp message) throws InterruptedException {
    buffer.message(message);
    sendWhenFull();
  }

  /** Sends all messages that were added. */
  void send() throws InterruptedException {
    if (buffer.isEmpty()) {
      return;
    }
    page.add(buffer.capacity());
    int sent = 0;
    while (sent < buffer.size()) {
      PackedMessages pack = buffer.pack(sent);
      out.awaitReady(linked.bytes() > page.bytes() ? linked : page);
      out.send(pack, pack.size());
      sent = pack.to();
    }
    page.release(buffer.capacity());
    buffer.clear();
  }

  /** Sends all messages as one pack, unless that would have to wait. */
  boolean trySend() {
    PackedMessages pack = buffer.pack(0);
    return buffer.isEmpty() || out.trySend(pack, pack.size());
  }

  @Override
  public void close() {
    page.close();
    linked.close();
  }

  private void sendWhenFull() throws InterruptedException {
    if (buffer.size() >= flushBytes || buffer.hasInserts()) {
      send();
    }
  }

  private @Nullable RecordedEvent target(RecordedEvent link)
      throws IOException, InterruptedException {
    RecordedEvent known = targets.find(link, reader);
    if (known != null) {
      return readPermission.allows(known.stream()) ? known : null;
    }
    LinkTarget target = LinkTarget.parse(link.event().data());
    return target != null && readPermission.allows(target.stream())
        ? linked
            .read(
                pageBytes,
                _ -> Optional.ofNullable(target.read(reader, links)),
                found -> EventSizes.of(found.orElse(null)),
                out::isCancelled)
            .orElse(null)
        : null;
  }
}
