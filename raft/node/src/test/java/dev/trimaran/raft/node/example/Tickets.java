package dev.trimaran.raft.node.example;

import dev.trimaran.raft.node.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/** Issues unique ticket numbers. Each command takes the next number. */
class Tickets implements StateMachine {

  record Ticket(long number) implements Result {
    @Override
    public byte[] encode() {
      return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
  }

  private volatile long last;

  /** Returns the last ticket issued. Safe to call from any thread. */
  long last() {
    return last;
  }

  @Override
  public Ticket apply(long index, long term, byte[] command) {
    Ticket next = new Ticket(last + 1);
    last = next.number();
    return next;
  }

  @Override
  public Ticket decodeResult(byte[] encoded) {
    return new Ticket(ByteBuffer.wrap(encoded).getLong());
  }

  @Override
  public Snapshot snapshot() {
    Iterator<byte[]> chunks = List.of(new Ticket(last).encode()).iterator();
    return new Snapshot() {
      @Override
      public byte[] next() {
        return chunks.hasNext() ? chunks.next() : new byte[0];
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    last = new DataInputStream(snapshot).readLong();
  }
}
