package dev.trimaran.raft.core.session;

/** Serializes state machine results for inclusion in snapshots. */
public interface ResultCodec<R> {

  byte[] encode(R result);

  R decode(byte[] data);
}
