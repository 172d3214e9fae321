package dev.trimaran.events.core.stream;

/** Hashes the name of a stream, tag or type to the 128-bit key that identifies it. */
@FunctionalInterface
public interface NameHash {

  StreamKey hash(String name);
}
