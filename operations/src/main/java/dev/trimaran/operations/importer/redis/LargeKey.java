package dev.trimaran.operations.importer.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.core.store.rdb.RdbType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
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

  /** The reply of {@code PEXPIRETIME} for a missing key. */
  private static final long MISSING_KEY_TIME = -2;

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
  private final long bytes;
  private final Runnable afterPiece;
  private final boolean hasMemberTtls;
  private final String type;
  private final String targetType;

  /**
   * Reads the key's types.
   *
   * @param afterPiece runs after each piece that is only read
   */
  LargeKey(Server source, Server target, byte[] key, long bytes, Runnable afterPiece) {
    this.source = source;
    this.target = target;
    this.key = key;
    this.bytes = bytes;
    this.afterPiece = afterPiece;
    String sourceType = typeIn(source);
    hasMemberTtls = sourceType.equals(RdbType.SET_WITH_TTLS_NAME);
    type = hasMemberTtls ? MISSING : sourceType;
    targetType = typeIn(target);
  }

  /** A set with member TTLs counts as a separate type, because {@code SSCAN} omits the TTLs. */
  private String typeIn(Server server) {
    String name = Server.text(call(server, "TYPE", List.of()));
    return name.equals("set") && hasMemberTtls(server) ? RdbType.SET_WITH_TTLS_NAME : name;
  }

  private boolean hasMemberTtls(Server server) {
    int count = elementsPerPiece((Long) call(server, "SCARD", List.of()));
    String cursor = Server.FIRST_CURSOR;
    do {
      List<?> page = (List<?>) call(server, "SSCAN", List.of(cursor, "COUNT", count));
      List<byte[]> members = Server.strings(page.get(1));
      List<?> times =
          members.isEmpty() ? List.of() : expiryTimes(server, "SPEXPIRETIME", "MEMBERS", members);
      if (times == null) {
        return false;
      } else if (times.stream().anyMatch(time -> (Long) time >= 0)) {
        return true;
      }
      afterPiece.run();
      cursor = Server.text(page.get(0));
    } while (!cursor.equals(Server.FIRST_CURSOR));
    return false;
  }

  /** Describes a value that cannot be copied, or returns null. Such a key counts as missing. */
  @Nullable String unsupported() {
    return hasMemberTtls ? RdbType.SET_WITH_TTLS_NAME : null;
  }

  /** Returns false for a stream or module data, which only {@code DUMP} reads completely. */
  boolean hasPieces() {
    return TYPES.contains(type);
  }

  boolean isInTarget() {
    return !targetType.equals(MISSING);
  }

  /** Describes the difference between the two sides, or returns null. */
  @Nullable String difference() {
    long limitMs =
        System.currentTimeMillis() + source.clockOffsetMs() + KeyPass.CLOCK_TOLERANCE.toMillis();
    long expiryTimeMs = sourceExpiryTimeMs();
    long foundMs = expiryTimeMs(target);
    boolean isExpected = expiryTimeMs == Entry.NO_EXPIRY || expiryTimeMs > limitMs;
    boolean isFound = foundMs == Entry.NO_EXPIRY || foundMs > limitMs;
    if (!isExpected || !isFound) {
      return isExpected ? "missing in the target" : isFound ? "only in the target" : null;
    }
    AtomicBoolean differs = new AtomicBoolean(!type.equals(targetType));
    if (!differs.get()) {
      visit(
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
  void repair(Consumer<Boolean> beforePiece) {
    Consumer<List<Request>> writer =
        requests -> {
          beforePiece.accept(!requests.isEmpty());
          requests.forEach(request -> target.send(request.command(), withKey(request.arguments())));
          requests.forEach(request -> target.reply(request.command()));
        };
    if (isInTarget() && !type.equals(targetType)) {
      writer.accept(request("UNLINK"));
    }
    visit(Duration.ZERO, writer);
    long expiryTimeMs = sourceExpiryTimeMs();
    if (expiryTimeMs != expiryTimeMs(target)) {
      writer.accept(
          expiryTimeMs >= 0
              ? request("PEXPIREAT", expiryTimeMs)
              : request(expiryTimeMs == Entry.NO_EXPIRY ? "PERSIST" : "UNLINK"));
    }
  }

  /** Passes on the requests that each piece needs, which are none if the piece is equal. */
  private void visit(Duration tolerance, Consumer<List<Request>> repairs) {
    if (type.equals(MISSING)) {
      return;
    }
    long length = length(source);
    int count = elementsPerPiece(length);
    switch (type) {
      case "string" -> visitString(length, repairs);
      case "list" -> visitList(length, count, repairs);
      default -> visitElements(count, tolerance, repairs);
    }
  }

  private int elementsPerPiece(long length) {
    return Math.clamp(PIECE_BYTES * length / bytes, 1, MAX_PIECE_ELEMENTS);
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
    List<?> expiryTimes =
        type.equals("hash") ? expiryTimes(server, "HPEXPIRETIME", "FIELDS", names) : null;
    for (int i = 0; i < names.size(); i++) {
      byte[] value =
          switch (values.get(i)) {
            case byte[] text -> type.equals("zset") ? score(text) : text;
            case Long isMember when isMember == 1 -> new byte[0];
            case null, default -> null;
          };
      if (value != null) {
        long expiryTimeMs = expiryTimes == null ? Entry.NO_EXPIRY : (Long) expiryTimes.get(i);
        elements.put(
            ByteBuffer.wrap(names.get(i)), new Element(ByteBuffer.wrap(value), expiryTimeMs));
      }
    }
    return elements;
  }

  /** Returns null if the server does not know the command, and therefore has no such TTLs. */
  private @Nullable List<?> expiryTimes(
      Server server, String command, String keyword, List<byte[]> names) {
    List<?> arguments = Stream.concat(Stream.of(keyword, names.size()), names.stream()).toList();
    Object reply = server.attempt(command, withKey(arguments));
    if (reply instanceof Server.Rejection rejection && !rejection.isGeneral()) {
      throw server.error(command, rejection);
    }
    return reply instanceof List<?> times && times.size() == names.size() ? times : null;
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

  private long sourceExpiryTimeMs() {
    return hasMemberTtls ? MISSING_KEY_TIME : expiryTimeMs(source);
  }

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
