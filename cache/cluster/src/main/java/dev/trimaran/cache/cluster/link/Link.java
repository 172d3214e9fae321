package dev.trimaran.cache.cluster.link;

import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayDeque;
import java.util.TreeMap;

/**
 * Messages to one peer and from it, each once and in order. The link cuts them into numbered
 * frames, and keeps those until the peer has acknowledged them. It sends one again only when the
 * peer reports a gap, so a slow connection gets nothing twice.
 */
public final class Link {

  /** Uses the links of one kind. */
  public interface Listener {

    /** A message, valid until this returns. */
    void received(Peer from, WireReader message);

    /** What was under way in either direction may be lost, and will never arrive later. */
    void reset(Peer peer);
  }

  private static final int FRAME_BYTES = 128 << 10;

  /** The receiver acknowledges unasked after so many bytes. */
  private static final int ACKNOWLEDGE_BYTES = 512 << 10;

  private static final int MOST_EARLY = 256;
  private static final int MOST_REPEATED = 64;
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

  /** Numbers of frames; bytes of messages: 0 <= acknowledgedBytes <= sentBytes. */
  private long lastSent;

  private long sentBytes;
  private long acknowledgedBytes;
  private long lastReceived;
  private long lastKnown;
  private long bytesToAcknowledge;
  private boolean asks;
  private boolean owesStatus;

  Link(Peer peer, FrameKind kind, Listener listener) {
    this.peer = peer;
    this.kind = kind;
    this.listener = listener;
  }

  /** Begins a message of a kind; {@link #end} follows. */
  public Wire begin(int type) {
    messageBegin = out.beginMessage();
    return out.number(type);
  }

  public void end() {
    out.endMessage(messageBegin);
  }

  /** Sends a message that is complete. */
  public void send(byte[] message, int offset, int length) {
    messageBegin = out.beginMessage();
    out.raw(message, offset, length);
    end();
  }

  /** Bytes of all messages so far. */
  public long written() {
    return sentBytes + out.length();
  }

  /** How many of those the peer has, or will never get. */
  public long acknowledged() {
    return acknowledgedBytes;
  }

  public long underWay() {
    return written() - acknowledgedBytes;
  }

  /** Lets the peer acknowledge at once what was written so far. */
  public void ask() {
    asks = true;
  }

  /** Sends what was written. */
  void flush() {
    for (int at = 0; at < out.length(); at += FRAME_BYTES) {
      int size = Math.min(FRAME_BYTES, out.length() - at);
      lastSent++;
      byte[] frame = header(DATA).raw(out.array(), at, size).copy();
      unacknowledged.add(new Sent(lastSent, size, frame));
      sentBytes += size;
      transmit(frame);
    }
    out.clear();
    if (asks || owesStatus) {
      boolean gap = owesStatus && lastKnown > lastReceived;
      transmit(header((asks ? ASKS : 0) | (gap ? GAP : 0)).copy());
      asks = false;
      owesStatus = false;
    }
  }

  /** Finds out whether anything was lost, or the peer has given up. */
  void heartbeat() {
    asks |= lastSent > 0 || lastReceived > 0 || generation > 0;
  }

  /** Reports a gap that is still there. */
  void tick() {
    owesStatus |= lastKnown > lastReceived;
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
    if ((flags & DATA) != 0 && number > lastReceived && number <= lastReceived + MOST_EARLY) {
      early.put(number, frame.rest());
      deliver();
    }
  }

  private void acknowledged(long number, boolean gap) {
    while (!unacknowledged.isEmpty() && unacknowledged.getFirst().number() <= number) {
      acknowledgedBytes += unacknowledged.removeFirst().bytes();
    }
    if (gap) {
      unacknowledged.stream().limit(MOST_REPEATED).forEach(sent -> transmit(sent.frame()));
    }
  }

  private void deliver() {
    for (View next = early.remove(lastReceived + 1);
        next != null;
        next = early.remove(lastReceived + 1)) {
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

  /** Passes on the messages that are complete; returns their bytes. */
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

  /** Gives up all that is under way. */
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
