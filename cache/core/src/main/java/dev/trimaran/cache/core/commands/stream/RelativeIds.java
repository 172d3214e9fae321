package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Finds and replaces the special ID {@code $} in a blocking {@code XREAD} request. */
public final class RelativeIds {

  private static final Word BLOCK = Word.of("BLOCK");

  private RelativeIds() {}

  /**
   * Returns whether a request is an {@code XREAD} with the {@code BLOCK} option and a {@code $}.
   */
  public static boolean occurIn(CommandSpec spec, Arguments request) {
    if (!spec.name().equals("xread")) {
      return false;
    }
    List<KeyArgument> streams = KeyPositions.of(spec, request);
    return streams.stream().anyMatch(key -> isDollar(request, key.index() + streams.size()))
        && IntStream.range(1, streams.getFirst().index()).anyMatch(i -> request.is(i, BLOCK));
  }

  /** Returns a copy of a valid request in which each {@code $} is the last ID of its stream. */
  public static Arguments resolve(CommandSpec spec, Arguments request, Keyspace keys) {
    byte[][] words = new byte[request.count()][];
    Arrays.setAll(words, request::copy);
    List<KeyArgument> streams = KeyPositions.of(spec, request);
    for (KeyArgument key : streams) {
      int id = key.index() + streams.size();
      if (isDollar(request, id)) {
        words[id] = lastId(keys, words[key.index()]).text();
      }
    }
    return Arguments.of(words);
  }

  private static StreamId lastId(Keyspace keys, byte[] key) {
    long handle = keys.find(key, 0, key.length, Access.PEEK);
    return handle != Keyspace.ABSENT && keys.type(handle) == ValueType.STREAM
        ? ((StreamValue) keys.collection(handle)).lastId()
        : StreamId.MIN;
  }

  /** As in {@link IdArguments#isSymbol}, the argument ends at its first zero byte. */
  private static boolean isDollar(Arguments request, int index) {
    int length = request.length(index);
    int at = request.offset(index);
    return length > 0
        && request.array()[at] == '$'
        && (length == 1 || request.array()[at + 1] == 0);
  }
}
