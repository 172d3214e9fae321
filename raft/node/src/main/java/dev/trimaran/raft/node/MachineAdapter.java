package dev.trimaran.raft.node;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.apply.Machine;
import dev.trimaran.raft.node.snapshot.ChunkSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Presents an application's state machine to the internal packages. */
record MachineAdapter(StateMachine machine) implements Machine {

  @Override
  public int prepare(List<Entry> entries, Runnable retry) {
    return machine.prepare(entries, retry);
  }

  @Override
  public Object applyInPlace(long index, long term, byte[] entry, int offset) {
    return machine.applyInPlace(index, term, entry, offset);
  }

  @Override
  public byte[] encode(Object result) {
    return ((StateMachine.Result) result).encode();
  }

  @Override
  public Object decode(byte[] encoded) {
    return machine.decodeResult(encoded);
  }

  @Override
  public void batchApplied(long index) {
    machine.batchApplied(index);
  }

  @Override
  public ChunkSource snapshot() {
    StateMachine.Snapshot snapshot = machine.snapshot();
    return new ChunkSource() {
      @Override
      public byte[] next() {
        return snapshot.next();
      }

      @Override
      public void close() {
        snapshot.close();
      }
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    machine.restore(snapshot);
  }
}
