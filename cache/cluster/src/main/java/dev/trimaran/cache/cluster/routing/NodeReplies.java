package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Merges the replies of several nodes to one request into the reply of a single Redis server. */
final class NodeReplies {

  /** The number of entries that {@code SLOWLOG GET} and {@code ACL LOG} return by default. */
  private static final int DEFAULT_LOG_ENTRIES = 10;

  private static final int SLOWLOG_TIME = 1;
  private static final int ACL_LOG_AGE = 11;
  private static final Word ID = Word.of("ID");

  private NodeReplies() {}

  /**
   * Writes the merged reply. Errors count only if no node has succeeded, so that an unreachable
   * node does not fail the request.
   *
   * @param replies the replies of the nodes, beginning with that of this node
   */
  static void merge(CommandSpec spec, Arguments request, List<byte[]> replies, Reply out) {
    List<byte[]> succeeded = replies.stream().filter(each -> !ReplyBytes.isError(each)).toList();
    if (succeeded.isEmpty()) {
      out.raw(replies.getFirst());
    } else if (succeeded.getFirst()[0] == '+') {
      out.raw(succeeded.getFirst());
    } else {
      switch (spec.name()) {
        case "client|list" -> clientList(request, succeeded, out);
        case "script|exists" -> existsOnAnyNode(succeeded, out);
        case "slowlog|get" -> slowlog(request, succeeded, out);
        case "acl|log" -> aclLog(request, succeeded, out);
        default -> out.integer(ReplyBytes.sum(succeeded));
      }
    }
  }

  /** Lists the clients by ID, or in the order of the requested IDs. */
  private static void clientList(Arguments request, List<byte[]> replies, Reply out) {
    ToLongFunction<String> id =
        line -> Long.parseLong(line.substring("id=".length(), line.indexOf(' ')));
    List<Long> requested =
        request.count() > 3 && request.is(2, ID)
            ? IntStream.range(3, request.count())
                .mapToObj(request::text)
                .map(Long::valueOf)
                .toList()
            : List.of();
    StringBuilder lines = new StringBuilder();
    replies.stream()
        .flatMap(reply -> ReplyBytes.text(reply).lines())
        .sorted(
            Comparator.comparingInt((String line) -> requested.indexOf(id.applyAsLong(line)))
                .thenComparingLong(id))
        .forEach(line -> lines.append(line).append('\n'));
    out.verbatim(lines.toString());
  }

  private static void existsOnAnyNode(List<byte[]> replies, Reply out) {
    List<List<byte[]>> byNode = replies.stream().map(ReplyBytes::elements).toList();
    out.array(byNode.getFirst().size());
    IntStream.range(0, byNode.getFirst().size())
        .mapToObj(i -> byNode.stream().anyMatch(node -> ReplyBytes.integer(node.get(i)) == 1))
        .forEach(exists -> out.integer(exists ? 1 : 0));
  }

  private static void slowlog(Arguments request, List<byte[]> replies, Reply out) {
    long limit = limit(request);
    writeLog(
        entries(replies)
            .sorted(
                Comparator.comparingLong(
                    entry -> -ReplyBytes.integer(ReplyBytes.elements(entry).get(SLOWLOG_TIME)))),
        limit < 0 ? Long.MAX_VALUE : limit,
        out);
  }

  private static void aclLog(Arguments request, List<byte[]> replies, Reply out) {
    writeLog(
        entries(replies)
            .sorted(
                Comparator.comparingDouble(
                    entry -> ReplyBytes.decimal(ReplyBytes.elements(entry).get(ACL_LOG_AGE)))),
        Math.max(0, limit(request)),
        out);
  }

  /** A node has accepted the request, so its count is a valid integer. */
  private static long limit(Arguments request) {
    return request.count() == 3 ? Long.parseLong(request.text(2)) : DEFAULT_LOG_ENTRIES;
  }

  private static Stream<byte[]> entries(List<byte[]> replies) {
    return replies.stream().flatMap(reply -> ReplyBytes.elements(reply).stream());
  }

  private static void writeLog(Stream<byte[]> newestFirst, long limit, Reply out) {
    ReplyBytes.writeArray(newestFirst.limit(limit).toList(), out);
  }

  /**
   * Returns whether a reply to {@code SCRIPT KILL}, {@code FUNCTION KILL} or {@code FUNCTION STATS}
   * comes from a node that is running a script.
   */
  static boolean reportsRunningScript(byte[] reply) {
    return switch (reply[0]) {
      case '+' -> true;
      case '-' -> !new String(reply, ISO_8859_1).startsWith("-NOTBUSY ");
      default -> !ReplyBytes.isNull(ReplyBytes.elements(reply).get(1));
    };
  }
}
