package dev.trimaran.events.core.stream;

/** Hashes a stream name to a 128-bit key, which identifies the stream in memory. */
@FunctionalInterface
public interface NameHash {

  StreamKey hash(String name);
}
