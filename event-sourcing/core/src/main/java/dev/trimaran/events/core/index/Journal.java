package dev.trimaran.events.core.index;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.CheckpointPiece;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A serialized record of the events added to an {@link OpenSegment}, in order. An open segment is
 * the newest part of the index and has no index file yet, so a snapshot of the event store saves
 * this journal instead. Each index term (an event type, category or tag) is written in full once
 * and referenced by number afterwards.
 */
public final class Journal {

  private static final int VERSION = 1;

  private static final int CHUNK_BYTES = 16 << 10;

  /** The bytes before {@link #events}. They are immutable, so checkpoints share them. */
  private final List<byte[]> chunks = new ArrayList<>();

  private long chunkBytes;
  private Encoder events = new Encoder(1024);
  private long entry;
  private long created;

  Journal() {}

  /** Writes an event. The caller must then write each of the event's terms. */
  void event(EventLocation location, long newCreated, long streamHash, int terms) {
    closeFullChunk();
    events.varint(location.entry() - entry).varint(location.number()).varint(location.revision());
    events.varint(zigzag(newCreated - created)).i64(streamHash).varint(terms);
    entry = location.entry();
    created = newCreated;
  }

  /**
   * Writes the first occurrence of a term. Terms are numbered from 1 in order of first occurrence.
   */
  void newTerm(IndexTerm term) {
    events.varint(0).u8(term.kind().ordinal()).string(term.name());
    closeFullChunk();
  }

  private void closeFullChunk() {
    if (events.size() >= CHUNK_BYTES) {
      chunks.add(events.copy());
      chunkBytes += events.size();
      events = new Encoder(CHUNK_BYTES + 256);
    }
  }

  long heapBytes() {
    return chunkBytes + CHUNK_BYTES;
  }

  void term(int number) {
    events.varint(number);
  }

  /** Applies zigzag encoding, which maps small signed numbers to small unsigned numbers. */
  private static long zigzag(long value) {
    return value << 1 ^ value >> 63;
  }

  CheckpointPiece capture(long first, int size) {
    List<byte[]> parts = new ArrayList<>();
    parts.add(new Encoder(16).u8(VERSION).varint(first).varint(size).copy());
    parts.addAll(chunks);
    parts.add(events.copy());
    return new CheckpointPiece(parts.size(), part -> ByteBuffer.wrap(parts.get(part)));
  }

  /**
   * Rebuilds an open segment from its journal.
   *
   * @param capacity the capacity of the original segment
   * @param secret the secret seed for the hash table of the new {@link OpenSegment}
   * @throws DecodeException if the bytes are not a valid journal
   */
  public static OpenSegment replay(ByteBuffer journal, int capacity, long secret)
      throws DecodeException {
    Decoder in = new Decoder(journal);
    int version = in.u8();
    if (version != VERSION) {
      throw new DecodeException("unknown index journal version " + version, 0);
    }
    long first = in.varint();
    int size = in.count(13);
    if (first < 0 || size > capacity) {
      throw new DecodeException(
          "invalid index journal: " + size + " events starting at position " + first, 0);
    }
    OpenSegment segment = new OpenSegment(first, capacity, secret);
    List<IndexTerm> knownTerms = new ArrayList<>();
    long entry = 0;
    long created = 0;
    for (int i = 0; i < size; i++) {
      entry += in.varint();
      EventLocation location = new EventLocation(entry, (int) in.varint(), in.varint());
      long change = in.varint();
      created += change >>> 1 ^ -(change & 1);
      long hash = in.i64();
      int count = in.count(1);
      List<IndexTerm> terms = new ArrayList<>(count);
      for (int t = 0; t < count; t++) {
        terms.add(term(in, knownTerms));
      }
      segment.add(location, created, hash, terms);
    }
    in.end();
    return segment;
  }

  private static IndexTerm term(Decoder in, List<IndexTerm> knownTerms) throws DecodeException {
    long number = in.varint();
    if (number == 0) {
      int kind = in.u8();
      if (kind >= IndexTerm.Kind.values().length) {
        throw new DecodeException("unknown kind of term: " + kind, 0);
      }
      knownTerms.add(new IndexTerm(IndexTerm.Kind.values()[kind], in.string()));
      return knownTerms.getLast();
    }
    if (number < 0 || number > knownTerms.size()) {
      throw new DecodeException(
          "reference to term " + number + ", but the journal defines only " + knownTerms.size(), 0);
    }
    return knownTerms.get((int) number - 1);
  }
}
