package dev.trimaran.cache.cluster.link;

import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.StreamCodec;
import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayDeque;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A reliable, ordered channel of messages to and from one peer. The link splits messages into
 * numbered frames, and keeps each frame until the peer has acknowledged it. It retransmits only
 * when the peer reports a gap, so a slow connection does not receive duplicates.
 *
 * <p>When either end gives up on the other, it resets the link and starts a new <i>generation</i>.
 * Frames of earlier generations are ignored from then on.
 */
public final class Link {

  /** Receives the messages of all links of one kind. */
  public interface Listener {

    /** Handles a message, whose bytes are valid only during the call. */
    void received(Peer from, WireReader message);

    /** Shows a message that will be received after the next {@link #prefetch}. */
    default void preview(WireReader message) {}

    /** Lets the listener load what the previewed messages need into the CPU cache. */
    default void prefetch() {}

    /** Signals that messages in flight, in either direction, were discarded and will not arrive. */
    void reset(Peer peer);

    /**
     * Decides whether a large message is received. Otherwise the link discards only that message.
     */
    default boolean admit(Peer from, int bytes) {
      return true;
    }
  }

  private static final int FRAME_BYTES = 128 << 10;

  /** A batch that grows to this size is sent before its end, so that the buffer stays small. */
  private static final int MAX_BUFFERED_BYTES = 4 * FRAME_BYTES;

  /** The receiver sends an acknowledgement without being asked after this many bytes. */
  private static final int ACKNOWLEDGE_BYTES = 512 << 10;

  /** The most frames that are buffered behind a gap. Later ones are dropped and retransmitted. */
  private static final int MAX_OUT_OF_ORDER = 256;

  private static final int MAX_OUT_OF_ORDER_BYTES = 2 << 20;

  /** A large message is copied into frames only this far ahead of the acknowledgements. */
  private static final int MAX_FRAMED_BYTES = 2 << 20;

  /** The heap that a frame uses in addition to its data. */
  private static final int FRAME_OVERHEAD_BYTES = 96;

  /** The most frames that are retransmitted for one report of a gap. */
  private static final int MAX_RETRANSMITTED = 64;

  // The flags of a frame: it has data, it requests an acknowledgement, it reports a gap.
  private static final int DATA = 1;
  private static final int ASKS = 2;
  private static final int GAP = 4;

  private record Sent(long number, int bytes, byte[] frame) {}

  private final Peer peer;
  private final FrameKind kind;
  private final Listener listener;
  private final Wire out = new Wire();
  private final ArrayDeque<Sent> unacknowledged = new ArrayDeque<>();
  private final MessageAssembler in;

  /** The rest of a large message, and everything that was written after it. */
  private final ArrayDeque<View> unframed = new ArrayDeque<>();

  private long unframedBytes;
  private long unframedHeapBytes;
  private long earlyBytes;
  private final TreeMap<Long, View> early = new TreeMap<>();
  private long generation;
  private int messageBegin;

  /** The number of the last frame sent in this generation. Frames are numbered from 1. */
  private long lastSent;

  private long sentBytes;
  private long acknowledgedBytes;
  private long lastReceived;
  private long lastKnown;
  private long bytesToAcknowledge;
  private boolean asks;
  private boolean owesStatus;

  /** The value of {@link #written} when congestion last caused a request for an acknowledgement. */
  private long askedAt;

  /** The last frame that this end has acknowledged: {@code lastAcknowledged <= lastReceived}. */
  private long lastAcknowledged;

  private boolean holdsAcknowledgements;

  /** Whether a gap was answered since the last flush. Delayed reports of it can arrive together. */
  private boolean hasRetransmitted;

  Link(Peer peer, FrameKind kind, Listener listener) {
    this.peer = peer;
    this.kind = kind;
    this.listener = listener;
    in = new MessageAssembler(peer, listener);
  }

  /** Begins a message of the given type. The caller writes its body and calls {@link #end}. */
  public Wire begin(int type) {
    messageBegin = out.beginMessage();
    return out.number(type);
  }

  public void end() {
    out.endMessage(messageBegin);
    if (out.length() >= MAX_BUFFERED_BYTES) {
      sendFrames();
    }
  }

  /** Sends a message that is already encoded. */
  public void send(byte[] message, int offset, int length) {
    messageBegin = out.beginMessage();
    out.raw(message, offset, length);
    end();
  }

  /**
   * Sends the contents of a buffer as one message. All links share the array of a large message, so
   * the caller must clear the buffer before it writes to it again.
   */
  public void send(Wire message) {
    if (message.length() <= Wire.KEPT_BYTES) {
      send(message.array(), 0, message.length());
      return;
    }
    out.i32(Integer.reverseBytes(message.length()));
    sendFrames();
    enqueue(message.array(), message.length());
  }

  /** Sends a control message of the replication stream. */
  public void send(StreamMessage message) {
    messageBegin = out.beginMessage();
    StreamCodec.write(message, out);
    end();
  }

  /** Returns the number of bytes ever written to this link. */
  public long written() {
    return sentBytes + unframedBytes + out.length();
  }

  /** Returns how many of the written bytes were acknowledged, or discarded by a reset. */
  public long acknowledged() {
    return acknowledgedBytes;
  }

  public long inFlightBytes() {
    return written() - acknowledgedBytes;
  }

  /** Returns whether senders should wait, because too many bytes are unacknowledged. */
  public boolean isCongested() {
    return inFlightBytes() > peer.windowBytes();
  }

  /** Sets whether received frames stay unacknowledged for now, which slows down the peer. */
  public void holdAcknowledgements(boolean holds) {
    owesStatus |= holdsAcknowledgements && !holds;
    holdsAcknowledgements = holds;
  }

  long heapBytes() {
    long frames =
        sentBytes - acknowledgedBytes + (long) FRAME_OVERHEAD_BYTES * unacknowledged.size();
    return frames + unframedHeapBytes + earlyBytes + out.heapBytes() + in.heapBytes();
  }

  /** Releases the buffers that are empty. */
  void trim() {
    out.trim();
    in.trim();
  }

  /** Asks the peer to acknowledge immediately everything written so far. */
  public void ask() {
    asks = true;
  }

  /** Sends the messages that were written since the last flush. */
  void flush() {
    sendFrames();
    if (isCongested() && askedAt != written()) {
      askedAt = written();
      ask();
    }
    sendStatus();
    hasRetransmitted = false;
  }

  private void sendFrames() {
    if (out.length() > Wire.KEPT_BYTES) {
      enqueue(out.array(), out.length());
    } else if (unframed.isEmpty()) {
      for (int at = 0; at < out.length(); at += FRAME_BYTES) {
        sendFrame(out.array(), at, Math.min(FRAME_BYTES, out.length() - at));
      }
    } else if (out.length() > 0) {
      enqueue(out.copy(), out.length());
    }
    out.clear();
    while (!unframed.isEmpty() && sentBytes - acknowledgedBytes < MAX_FRAMED_BYTES) {
      View rest = unframed.getFirst();
      int size = Math.min(FRAME_BYTES, rest.length());
      sendFrame(rest.array(), rest.offset(), size);
      unframedBytes -= size;
      rest.of(rest.array(), rest.offset() + size, rest.length() - size);
      if (rest.length() == 0) {
        unframedHeapBytes -= HeapSizes.ofArray(unframed.removeFirst().array().length);
        ask(); // An earlier request did not cover these frames.
      }
    }
  }

  private void enqueue(byte[] array, int length) {
    unframed.add(new View().of(array, 0, length));
    unframedBytes += length;
    unframedHeapBytes += HeapSizes.ofArray(array.length);
  }

  private void sendFrame(byte[] array, int offset, int size) {
    lastSent++;
    byte[] frame = header(DATA).raw(array, offset, size).copy();
    unacknowledged.add(new Sent(lastSent, size, frame));
    sentBytes += size;
    transmit(frame);
  }

  private void sendStatus() {
    if (asks || owesStatus) {
      boolean gap = owesStatus && lastKnown > lastReceived && !holdsAcknowledgements;
      transmit(header((asks ? ASKS : 0) | (gap ? GAP : 0)).copy());
      asks = false;
      owesStatus = false;
    }
  }

  /** Requests an acknowledgement, which reveals lost frames and a reset by the peer. */
  void heartbeat() {
    asks |= lastSent > 0 || lastReceived > 0 || generation > 0;
  }

  /** Reports a gap again, because the report or the retransmission may have been lost. */
  void tick() {
    check();
    if (lastKnown > lastReceived) {
      owesStatus = true;
      peer.markBusy();
    }
  }

  private void check() {
    Checks.that(acknowledgedBytes <= sentBytes, "only sent bytes are acknowledged");
    Checks.that(
        unacknowledged.isEmpty() == (acknowledgedBytes == sentBytes),
        "a frame is kept exactly until it is acknowledged");
    Checks.that(lastReceived <= lastKnown, "a received frame is known to exist");
    Checks.that(
        early.isEmpty() || early.firstKey() > lastReceived + 1,
        "only frames behind a gap are buffered");
  }

  boolean isWaiting() {
    return acknowledgedBytes < sentBytes;
  }

  private Wire header(int flags) {
    bytesToAcknowledge = 0;
    if (!holdsAcknowledgements) {
      lastAcknowledged = lastReceived;
    }
    return peer.frame(kind)
        .number(generation)
        .number(flags)
        .number(lastSent)
        .number(lastAcknowledged);
  }

  private void transmit(byte[] frame) {
    peer.send(kind == FrameKind.STREAM ? Bus.Channel.STREAM : Bus.Channel.CLIENTS, frame);
  }

  void received(WireReader frame) {
    long theirs = frame.number();
    if (theirs < generation) {
      owesStatus = true;
      return;
    }
    if (theirs > generation) {
      begin(theirs);
    }
    int flags = frame.small();
    long number = frame.number();
    acknowledged(frame.number(), (flags & GAP) != 0);
    lastKnown = Math.max(lastKnown, number);
    owesStatus |= (flags & ASKS) != 0;
    if ((flags & DATA) != 0 && number > lastReceived && number <= lastReceived + MAX_OUT_OF_ORDER) {
      if (number == lastReceived + 1) {
        deliver(frame.rest());
      } else if (earlyBytes < MAX_OUT_OF_ORDER_BYTES && !early.containsKey(number)) {
        View data = frame.rest();
        early.put(number, data);
        earlyBytes += data.length();
      }
    }
    if (lastKnown > lastReceived) {
      peer.markBusy(); // The next tick reports the gap.
    }
  }

  private void acknowledged(long number, boolean gap) {
    while (!unacknowledged.isEmpty() && unacknowledged.getFirst().number() <= number) {
      acknowledgedBytes += unacknowledged.removeFirst().bytes();
    }
    if (gap && !hasRetransmitted) {
      hasRetransmitted = true;
      unacknowledged.stream().limit(MAX_RETRANSMITTED).forEach(sent -> transmit(sent.frame()));
    }
  }

  /** Delivers the next frame, and the buffered frames that follow it without a gap. */
  private void deliver(View first) {
    for (View next = first; next != null; next = takeEarly()) {
      lastReceived++;
      bytesToAcknowledge += next.length();
      owesStatus |= bytesToAcknowledge >= ACKNOWLEDGE_BYTES;
      in.add(next);
    }
  }

  private @Nullable View takeEarly() {
    View next = early.remove(lastReceived + 1);
    if (next != null) {
      earlyBytes -= next.length();
    }
    return next;
  }

  /** Discards everything in flight, and starts a new generation. */
  void reset() {
    begin(generation + 1);
  }

  private void begin(long next) {
    generation = next;
    sentBytes = written();
    acknowledgedBytes = sentBytes;
    out.clear();
    in.clear();
    unacknowledged.clear();
    early.clear();
    unframed.clear();
    unframedBytes = 0;
    unframedHeapBytes = 0;
    earlyBytes = 0;
    lastAcknowledged = 0;
    lastSent = 0;
    lastReceived = 0;
    lastKnown = 0;
    peer.markBusy();
    listener.reset(peer);
  }
}
