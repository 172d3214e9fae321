package dev.trimaran.cache.cluster.link;

import dev.trimaran.cache.cluster.model.ReplicationMemory;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.View;

/** Joins the frames of a link into messages, each of which starts with its length. */
final class MessageAssembler {

  private static final int PREVIEWED_MESSAGES = 32;

  private final Peer peer;
  private final Link.Listener listener;

  /** The start of a message that continues in the next frame, including its length. */
  private final Wire partial = new Wire();

  /** The remaining bytes of a message that the listener has declined. */
  private int bytesToSkip;

  MessageAssembler(Peer peer, Link.Listener listener) {
    this.peer = peer;
    this.listener = listener;
  }

  /** Delivers the messages that end in a frame. */
  void add(View frame) {
    int end = frame.offset() + frame.length();
    int previewed = 0;
    for (int at = frame.offset(); at < end; ) {
      if (at >= previewed && partial.length() == 0 && bytesToSkip == 0) {
        previewed = preview(frame.array(), at, end);
      }
      at += consume(frame.array(), at, end - at);
    }
  }

  /** Shows the next whole messages to the listener, and returns their end. */
  private int preview(byte[] array, int from, int end) {
    int at = from;
    for (int i = 0; i < PREVIEWED_MESSAGES && end - at >= Integer.BYTES; i++) {
      int size = LittleEndian.getInt(array, at);
      if (size > end - at - Integer.BYTES) {
        break;
      }
      listener.preview(new WireReader(array, at + Integer.BYTES, size));
      at += Integer.BYTES + size;
    }
    listener.prefetch();
    return at;
  }

  /** Returns the number of bytes used, which all belong to one message. */
  private int consume(byte[] array, int at, int available) {
    if (bytesToSkip > 0) {
      int skipped = Math.min(bytesToSkip, available);
      bytesToSkip -= skipped;
      return skipped;
    }
    if (partial.length() == 0 && available >= Integer.BYTES) {
      int size = LittleEndian.getInt(array, at);
      if (size <= available - Integer.BYTES) {
        listener.received(peer, new WireReader(array, at + Integer.BYTES, size));
        return Integer.BYTES + size;
      }
    }
    int wanted = partial.length() < Integer.BYTES ? Integer.BYTES : Integer.BYTES + partialSize();
    int used = Math.min(available, wanted - partial.length());
    partial.raw(array, at, used);
    if (partial.length() == Integer.BYTES) {
      begin(partialSize());
    } else if (partial.length() == wanted) {
      listener.received(peer, new WireReader(partial.array(), Integer.BYTES, partialSize()));
      partial.clear();
    }
    return used;
  }

  private int partialSize() {
    return LittleEndian.getInt(partial.array(), 0);
  }

  private void begin(int size) {
    if (size <= ReplicationMemory.SMALL_BYTES || listener.admit(peer, size)) {
      partial.makeRoom(size);
    } else {
      partial.clear();
      bytesToSkip = size;
    }
  }

  void clear() {
    partial.clear();
    bytesToSkip = 0;
  }

  void trim() {
    partial.trim();
  }

  long heapBytes() {
    return partial.heapBytes();
  }
}
