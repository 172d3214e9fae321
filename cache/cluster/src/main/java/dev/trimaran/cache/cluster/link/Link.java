package dev.trimaran.cache.cluster.link;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.StreamCodec;
import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayDeque;
import java.util.TreeMap;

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

    /** Signals that messages in flight, in either direction, were discarded and will not arrive. */
    void reset(Peer peer);
  }

  private static final int FRAME_BYTES = 128 << 10;

  /** A batch that grows to this size is sent before its end, so that the buffer stays small. */
  private static final int MAX_BUFFERED_BYTES = 4 * FRAME_BYTES;

  /** The receiver sends an acknowledgement without being asked after this many bytes. */
  private static final int ACKNOWLEDGE_BYTES = 512 << 10;

  /** The most frames that are buffered behind a gap. Later ones are dropped and retransmitted. */
  private static final int MAX_OUT_OF_ORDER = 256;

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
  private final Wire in = new Wire();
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

  /** Whether a gap was answered since the last flush. Delayed reports of it can arrive together. */
  private boolean hasRetransmitted;

  Link(Peer peer, FrameKind kind, Listener listener) {
    this.peer = peer;
    this.kind = kind;
    this.listener = listener;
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

  /** Sends a control message of the replication stream. */
  public void send(StreamMessage message) {
    messageBegin = out.beginMessage();
    StreamCodec.write(message, out);
    end();
  }

  /** Returns the number of bytes ever written to this link. */
  public long written() {
    return sentBytes + out.length();
  }

  /** Returns how many of the written bytes were acknowledged, or discarded by a reset. */
  public long acknowledged() {
    return acknowledgedBytes;
  }

  public long inFlightBytes() {
    return written() - acknowledgedBytes;
  }

  /** Asks the peer to acknowledge immediately everything written so far. */
  public void ask() {
    asks = true;
  }

  /** Sends the messages that were written since the last flush. */
  void flush() {
    sendFrames();
    sendStatus();
    hasRetransmitted = false;
  }

  private void sendFrames() {
    for (int at = 0; at < out.length(); at += FRAME_BYTES) {
      int size = Math.min(FRAME_BYTES, out.length() - at);
      lastSent++;
      byte[] frame = header(DATA).raw(out.array(), at, size).copy();
      unacknowledged.add(new Sent(lastSent, size, frame));
      sentBytes += size;
      transmit(frame);
    }
    out.clear();
  }

  private void sendStatus() {
    if (asks || owesStatus) {
      boolean gap = owesStatus && lastKnown > lastReceived;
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
    owesStatus |= lastKnown > lastReceived;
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
    return peer.frame(kind).number(generation).number(flags).number(lastSent).number(lastReceived);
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
      } else {
        early.put(number, frame.rest());
      }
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
    for (View next = first; next != null; next = early.remove(lastReceived + 1)) {
      lastReceived++;
      bytesToAcknowledge += next.length();
      owesStatus |= bytesToAcknowledge >= ACKNOWLEDGE_BYTES;
      if (in.length() == 0) {
        int used = messages(next.array(), next.offset(), next.length());
        in.raw(next.array(), next.offset() + used, next.length() - used);
      } else {
        in.raw(next.array(), next.offset(), next.length());
        in.drop(messages(in.array(), 0, in.length()));
      }
    }
  }

  /** Delivers the complete messages in a buffer, and returns their total length. */
  private int messages(byte[] array, int offset, int length) {
    int used = 0;
    while (length - used >= Integer.BYTES) {
      int size = LittleEndian.getInt(array, offset + used);
      if (size > length - used - Integer.BYTES) {
        break;
      }
      listener.received(peer, new WireReader(array, offset + used + Integer.BYTES, size));
      used += Integer.BYTES + size;
    }
    return used;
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
    lastSent = 0;
    lastReceived = 0;
    lastKnown = 0;
    listener.reset(peer);
  }
}
