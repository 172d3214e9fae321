package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.core.commands.server.LogWait;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs a command that names no key but needs the primaries of several shards. */
final class DatabaseCommands {

  private static final Word COUNT = Word.of("COUNT");
  private static final int DEFAULT_SCAN_COUNT = 10;
  private static final CommandException REPLICA_LOGS =
      new CommandException(
          "ERR WAITAOF cannot wait for replicas in a cluster; set numreplicas to 0, or use"
              + " appendfsync always with WAIT");

  private final Scatter scatter;
  private final ConnectedClient client;
  private final CommandSpec spec;
  private final Arguments request;
  private final Slots slots;
  private final Reply reply;

  DatabaseCommands(Scatter scatter) {
    this.scatter = scatter;
    client = scatter.client;
    spec = scatter.spec;
    request = scatter.request;
    slots = client.router.slots();
    reply = scatter.reply;
  }

  /** Returns whether the arguments of {@code WAIT} or {@code WAITAOF} are valid. */
  static boolean isValidWait(CommandSpec spec, Arguments request) {
    if (spec.name().equals(LogWait.NAME)) {
      try {
        LogWait.of(request);
        return true;
      } catch (CommandException e) {
        return false;
      }
    }
    View word = new View();
    return word.of(request, 1).isInteger()
        && word.of(request, 2).isInteger()
        && word.integer() >= 0;
  }

  void begin() {
    switch (spec.name()) {
      case "scan" -> scan(request.text(1), new ArrayList<>());
      case "randomkey" -> randomKey();
      case "wait" -> await();
      case LogWait.NAME -> awaitLogs(LogWait.of(request));
      case "keys" ->
          onEveryShard(replies ->
              ReplyBytes.writeArray(
                  replies.stream().flatMap(keys -> ReplyBytes.elements(keys).stream()).toList(),
                  reply));
      case "dbsize" -> onEveryShard(sizes -> reply.integer(ReplyBytes.sum(sizes)));
      default -> onEveryShard(_ -> reply.ok());
    }
  }

  private void onEveryShard(Consumer<List<byte[]>> merge) {
    shards().forEach(shard -> scatter.part(shard, request));
    scatter.merge(merge, false);
  }

  /** Returns all shards, or on the cluster port those of which this node is the primary. */
  private List<Integer> shards() {
    Peers peers = client.peers;
    boolean onlyOwn = client.isLimitedToOwnSlots(spec.is(Flag.WRITE));
    return IntStream.range(0, slots.shards())
        .filter(shard -> !onlyOwn || peers.table().row(shard).primary().equals(peers.self()))
        .boxed()
        .toList();
  }

  /** Continues with the next shard until it has found the requested number of keys. */
  private void scan(String cursor, List<byte[]> found) {
    boolean isNumber = cursor.matches("[0-9]{1,18}");
    if (isNumber && slots.isSharded() && ShardStore.isUnshardedCursor(Long.parseLong(cursor))) {
      scan("0", found);
      return;
    }
    int from = isNumber && slots.isSharded() ? ShardStore.shardOfCursor(Long.parseLong(cursor)) : 0;
    // On the cluster port, finish a shard even if another node has become its primary.
    boolean isBegun =
        isNumber && from < slots.shards() && Long.parseLong(cursor) != ShardStore.firstCursor(from);
    List<Integer> candidates = isBegun ? List.of(from) : shards();
    Integer shard = candidates.stream().filter(each -> each >= from).findFirst().orElse(null);
    if (shard == null) {
      scatter.merge(_ -> writeScanReply("0", found), true);
      return;
    }
    byte[][] words =
        IntStream.range(0, request.count()).mapToObj(request::copy).toArray(byte[][]::new);
    words[1] =
        (shard == from || !isNumber ? cursor : Long.toString(ShardStore.firstCursor(shard)))
            .getBytes(UTF_8);
    scatter.part(shard, Arguments.of(words));
    scatter.merge(
        replies -> {
          List<byte[]> answer = ReplyBytes.elements(replies.getFirst());
          String next = ReplyBytes.text(answer.getFirst());
          found.addAll(ReplyBytes.elements(answer.getLast()));
          boolean isAtNext =
              slots.isSharded() && ShardStore.shardOfCursor(Long.parseLong(next)) > shard;
          if (isAtNext && found.size() < scanCount()) {
            scan(next, found);
          } else {
            writeScanReply(next, found);
          }
        },
        true);
  }

  private long scanCount() {
    long count = DEFAULT_SCAN_COUNT;
    for (int i = 2; i + 1 < request.count(); i += 2) {
      count = request.is(i, COUNT) ? Long.parseLong(request.text(i + 1)) : count;
    }
    return count;
  }

  private void writeScanReply(String cursor, List<byte[]> found) {
    reply.array(2);
    reply.bulk(cursor);
    ReplyBytes.writeArray(found, reply);
  }

  /** Picks a shard with a probability proportional to its size, and then one of its keys. */
  private void randomKey() {
    List<Integer> shards = shards();
    shards.forEach(shard -> scatter.part(shard, Arguments.of("DBSIZE")));
    scatter.merge(
        sizes -> {
          long all = ReplyBytes.sum(sizes);
          long left = Math.floorMod(client.router.randomness.nextLong(), Math.max(1, all));
          for (int i = 0; i < sizes.size(); i++) {
            left -= ReplyBytes.integer(sizes.get(i));
            if (left < 0) {
              scatter.part(shards.get(i), request);
              scatter.merge(keys -> reply.raw(keys.getFirst()), true);
              return;
            }
          }
          reply.nil();
        },
        true);
  }

  /** Replies with the minimum, over all shards, of the replicas that have the client's writes. */
  private void await() {
    client.written.stream().forEach(shard -> scatter.part(shard, request));
    long withoutWrites = Math.max(0, client.peers.table().row(0).inSync().size() - 1);
    scatter.merge(
        counts ->
            reply.integer(
                client.written.confirm(
                    counts.stream().mapToLong(ReplyBytes::integer).min().orElse(withoutWrites))),
        true);
  }

  /** Replies whether the primaries of the shards that the client wrote to have synced. */
  private void awaitLogs(LogWait wait) {
    if (wait.replicas() > 0) {
      scatter.merge(_ -> reply.refused(REPLICA_LOGS), false);
      return;
    }
    // A client without writes asks one primary, which reports whether the log is turned on.
    int[] written = client.written.stream().toArray();
    Arrays.stream(written.length == 0 ? new int[1] : written)
        .forEach(shard -> scatter.part(shard, request));
    scatter.merge(
        synced ->
            LogWait.reply(
                reply, ReplyBytes.sum(synced) == synced.size() && !client.written.mayBeLost()),
        true);
  }
}
