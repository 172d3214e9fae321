package dev.trimaran.raft.node.apply;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.session.ResultCodec;
import dev.trimaran.raft.node.snapshot.ChunkSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * The application's {@code StateMachine}, which documents these methods. A result is opaque to the
 * node, which only stores it and returns it to the client.
 */
public interface Machine extends ResultCodec<Object> {

  int prepare(List<Entry> entries, Runnable retry);

  Object applyInPlace(long index, long term, byte[] entry, int offset);

  void batchApplied(long index);

  ChunkSource snapshot();

  void restore(InputStream snapshot) throws IOException;
}
