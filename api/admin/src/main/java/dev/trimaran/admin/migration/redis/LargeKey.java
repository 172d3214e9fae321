package dev.trimaran.admin.migration.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares one large key a piece at a time, and produces the requests that repair the target. One
 * {@code DUMP} or {@code RESTORE} would block a server for long enough to cause a failover.
 *
 * <p>The pieces are not a snapshot. If the key changes meanwhile, it is reported as changed and
 * visited again, or the comparison finds the difference.
 */
final class LargeKey {

  private static final String MISSING = "none";

  private static final Set<String> TYPES = Set.of("string", "list", "hash", "set", "zset", MISSING);
  private static final int PIECE_BYTES = 256 << 10;
  private static final int MAX_PIECE_ELEMENTS = 2000;

  /** A write to the key. The arguments follow the key. */
  private record Request(String command, List<?> arguments) {}

  /**
   * An element of a hash, set or sorted set.
   *
   * @param value the value or score, which is empty in a set
   */
  private record Element(ByteBuffer value, long expiryTimeMs) {}

  private final Server source;
  private final Server target;
  private final byte[] key;
  private final String type;
  private final String targetType;

  LargeKey(Server source, Server target, byte[] key) {
    this.source = source;
    this.target = target;
    this.key = key;
    type = Server.text(call(source, "TYPE", List.of()));
    targetType = Server.text(call(target, "TYPE", List.of()));
  }

  /** Returns false for a stream or module data, which only {@code DUMP} reads completely. */
  boolean hasPieces() {
    return TYPES.contains(type);
  }

  boolean isInTarget() {
    return !targetType.equals(MISSING);
  }

  /** Describes the difference between the two sides, or returns null. */
  @Nullable String difference(long bytes, Runnable afterPiece) {
    long limitMs =
        System.currentTimeMillis() + source.clockOffsetMs() + KeyPass.CLOCK_TOLERANCE.toMillis();
    long expiryTimeMs = expiryTimeMs(source);
    long foundMs = expiryTimeMs(target);
    boolean isExpected = expiryTimeMs == Entry.NO_EXPIRY || expiryTimeMs > limitMs;
    boolean isFound = foundMs == Entry.NO_EXPIRY || foundMs > limitMs;
    if (!isExpected || !isFound) {
      return isExpected ? "missing in the target" : isFound ? "only in the target" : null;
    }
    AtomicBoolean differs = new AtomicBoolean(!type.equals(targetType));
    if (!differs.get()) {
      visit(
          bytes,
          KeyPass.CLOCK_TOLERANCE,
          requests -> {
            differs.compareAndSet(false, !requests.isEmpty());
            afterPiece.run();
          });
    }
    return differs.get()
        ? "different value"
        : expiryTimeMs == foundMs ? null : "different expiry time";
  }

  /**
   * Makes the target's key equal to the source's.
   *
   * @param beforePiece learns whether the piece needs a write, and may throw to prevent the write
   */
  void repair(long bytes, Consumer<Boolean> beforePiece) {
    Consumer<List<Request>> writer =
        requests -> {
          beforePiece.accept(!requests.isEmpty());
          requests.forEach(request -> target.send(request.command(), withKey(request.arguments())));
          requests.forEach(request -> target.reply(request.command()));
        };
    if (isInTarget() && !type.equals(targetType)) {
      writer.accept(request("UNLINK"));
    }
    visit(bytes, Duration.ZERO, writer);
    long expiryTimeMs = expiryTimeMs(source);
    if (expiryTimeMs != expiryTimeMs(target)) {
      writer.accept(
          expiryTimeMs >= 0
              ? request("PEXPIREAT", expiryTimeMs)
              : request(expiryTimeMs == Entry.NO_EXPIRY ? "PERSIST" : "UNLINK"));
    }
  }

  /** Passes on the requests that each piece needs, which are none if the piece is equal. */
  private void visit(long bytes, Duration tolerance, Consumer<List<Request>> repairs) {
    if (type.equals(MISSING)) {
      return;
    }
    long length = length(source);
    int count = Math.clamp(PIECE_BYTES * length / bytes, 1, MAX_PIECE_ELEMENTS);
    switch (type) {
      case "string" -> visitString(length, repairs);
      case "list" -> visitList(length, count, repairs);
      default -> visitElements(count, tolerance, repairs);
    }
  }

  /** Starts at the end, so that the target allocates the string only once. */
  private void visitString(long length, Consumer<List<Request>> repairs) {
    if (length(target) > length) {
      repairs.accept(request("UNLINK"));
    }
    for (long end = length; end > 0; end -= PIECE_BYTES) {
      List<Long> range = List.of(Math.max(0, end - PIECE_BYTES), end - 1);
      byte[] piece = (byte[]) call(source, "GETRANGE", range);
      boolean isEqual = Arrays.equals(piece, (byte[]) call(target, "GETRANGE", range));
      repairs.accept(isEqual ? List.of() : request("SETRANGE", range.getFirst(), piece));
    }
  }

  /** Appends before it trims, so that the target keeps its elements if the source fails midway. */
  private void visitList(long length, int count, Consumer<List<Request>> repairs) {
    long present = length(target);
    boolean isPrefix = true;
    for (long from = 0; isPrefix && from < present; from += count) {
      List<Long> range = List.of(from, Math.min(present, from + count) - 1);
      isPrefix =
          Arrays.deepEquals(
              ((List<?>) call(source, "LRANGE", range)).toArray(),
              ((List<?>) call(target, "LRANGE", range)).toArray());
      repairs.accept(List.of());
    }
    for (long from = isPrefix ? present : 0; from < length; from += count) {
      repairs.accept(
          unlessEmpty("RPUSH", (List<?>) call(source, "LRANGE", List.of(from, from + count - 1))));
    }
    if (!isPrefix) {
      repairs.accept(request("LTRIM", present, -1));
    }
  }

  private void visitElements(int count, Duration tolerance, Consumer<List<Request>> repairs) {
    if (type.equals(targetType)) {
      scan(
          target,
          count,
          names -> {
            List<byte[]> surplus = new ArrayList<>(names);
            Map<ByteBuffer, Element> expected = read(source, names);
            surplus.removeIf(name -> expected.containsKey(ByteBuffer.wrap(name)));
            repairs.accept(
                unlessEmpty(
                    byType("HDEL", "SREM", "ZREM"),
                    unexpired(read(target, surplus), tolerance).keySet().stream()
                        .map(ByteBuffer::array)
                        .toList()));
          });
    }
    scan(
        source,
        count,
        names -> {
          Map<ByteBuffer, Element> stale = read(source, names);
          if (type.equals(targetType)) {
            read(target, names).forEach(stale::remove);
          }
          repairs.accept(writes(unexpired(stale, tolerance)));
        });
  }

  private Map<ByteBuffer, Element> unexpired(
      Map<ByteBuffer, Element> elements, Duration tolerance) {
    long limitMs = System.currentTimeMillis() + source.clockOffsetMs() + tolerance.toMillis();
    elements
        .values()
        .removeIf(element ->
            element.expiryTimeMs() != Entry.NO_EXPIRY && element.expiryTimeMs() <= limitMs);
    return elements;
  }

  private List<Request> writes(Map<ByteBuffer, Element> elements) {
    List<byte[]> arguments = new ArrayList<>();
    List<Request> requests = new ArrayList<>();
    elements.forEach((field, element) -> {
      byte[] name = field.array();
      byte[] value = element.value().array();
      arguments.addAll(byType(List.of(name, value), List.of(name), List.of(value, name)));
      if (element.expiryTimeMs() != Entry.NO_EXPIRY) {
        requests.addAll(request("HPEXPIREAT", element.expiryTimeMs(), "FIELDS", 1, name));
      }
    });
    requests.addAll(0, unlessEmpty(byType("HSET", "SADD", "ZADD"), arguments));
    return requests;
  }

  private void scan(Server server, int count, Consumer<List<byte[]>> names) {
    int step = byType(2, 1, 2);
    String cursor = Server.FIRST_CURSOR;
    do {
      List<?> page =
          (List<?>)
              call(server, byType("HSCAN", "SSCAN", "ZSCAN"), List.of(cursor, "COUNT", count));
      List<byte[]> words = Server.strings(page.get(1));
      names.accept(
          IntStream.range(0, words.size() / step).mapToObj(i -> words.get(i * step)).toList());
      cursor = Server.text(page.get(0));
    } while (!cursor.equals(Server.FIRST_CURSOR));
  }

  /** Returns the named elements that exist. */
  private Map<ByteBuffer, Element> read(Server server, List<byte[]> names) {
    Map<ByteBuffer, Element> elements = new HashMap<>();
    if (names.isEmpty()) {
      return elements;
    }
    List<?> values = (List<?>) call(server, byType("HMGET", "SMISMEMBER", "ZMSCORE"), names);
    List<?> expiryTimes = fieldExpiryTimes(server, names);
    for (int i = 0; i < names.size(); i++) {
      byte[] value =
          switch (values.get(i)) {
            case byte[] bytes -> type.equals("zset") ? score(bytes) : bytes;
            case Long isMember when isMember == 1 -> new byte[0];
            case null, default -> null;
          };
      if (value != null) {
        elements.put(
            ByteBuffer.wrap(names.get(i)),
            new Element(ByteBuffer.wrap(value), (Long) expiryTimes.get(i)));
      }
    }
    return elements;
  }

  /** A server that does not know the command has no fields with a TTL. */
  private List<?> fieldExpiryTimes(Server server, List<byte[]> names) {
    if (type.equals("hash")) {
      List<?> arguments = Stream.concat(Stream.of("FIELDS", names.size()), names.stream()).toList();
      Object reply = server.attempt("HPEXPIRETIME", withKey(arguments));
      if (reply instanceof List<?> times && times.size() == names.size()) {
        return times;
      } else if (reply instanceof Server.Rejection rejection && !rejection.isGeneral()) {
        throw server.error("HPEXPIRETIME", rejection);
      }
    }
    return Collections.nCopies(names.size(), Entry.NO_EXPIRY);
  }

  /** Releases of Redis print the same score with different digits. Adding 0.0 turns -0 into 0. */
  private static byte[] score(byte[] reply) {
    String text = Server.text(reply);
    return text.endsWith("inf")
        ? reply
        : Double.toString(Double.parseDouble(text) + 0.0).getBytes(UTF_8);
  }

  private <T> T byType(T hash, T set, T sortedSet) {
    return type.equals("hash") ? hash : type.equals("set") ? set : sortedSet;
  }

  private long length(Server server) {
    return (Long)
        call(server, Objects.requireNonNull(ValueSizes.LENGTH_COMMANDS.get(type)), List.of());
  }

  /** Returns -2 for a missing key. */
  private long expiryTimeMs(Server server) {
    return (Long) call(server, "PEXPIRETIME", List.of());
  }

  private Object call(Server server, String command, List<?> arguments) {
    return server.call(command, withKey(arguments));
  }

  private Object[] withKey(List<?> arguments) {
    return Stream.concat(Stream.of((Object) key), arguments.stream()).toArray();
  }

  private static List<Request> request(String command, Object... arguments) {
    return List.of(new Request(command, List.of(arguments)));
  }

  private static List<Request> unlessEmpty(String command, List<?> arguments) {
    return arguments.isEmpty() ? List.of() : List.of(new Request(command, arguments));
  }
}
