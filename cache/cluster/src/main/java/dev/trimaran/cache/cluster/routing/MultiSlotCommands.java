package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Runs a command of the plain port whose keys are in several slots of a sharded cluster. */
final class MultiSlotCommands {

  private final Scatter scatter;
  private final ConnectedClient client;
  private final CommandSpec spec;
  private final Arguments request;
  private final Slots slots;
  private final Reply reply;

  MultiSlotCommands(Scatter scatter) {
    this.scatter = scatter;
    client = scatter.client;
    spec = scatter.spec;
    request = scatter.request;
    slots = client.router.slots();
    reply = scatter.reply;
  }

  /** Sends each shard the part of the request that names its keys. */
  void split() {
    int step = spec.keys().getFirst().step();
    if ((request.count() - 1) % step != 0) {
      scatter.merge(_ -> reply.refused(CommandErrors.wrongNumberOfArguments(spec.name())), false);
      return;
    }
    Map<Integer, List<Integer>> byShard = new LinkedHashMap<>();
    for (int i = 1; i < request.count(); i += step) {
      byShard
          .computeIfAbsent(slots.shard(RequestSlots.of(request, i)), _ -> new ArrayList<>())
          .add(i);
    }
    Map<Integer, Arguments> parts = new LinkedHashMap<>();
    byShard.forEach((shard, keys) -> {
      Arguments part = new Arguments();
      part.begin(request.array());
      part.add(request.offset(0), request.length(0));
      keys.forEach(key ->
          IntStream.range(key, key + step)
              .forEach(i -> part.add(request.offset(i), request.length(i))));
      parts.put(shard, part);
    });
    if (!parts.entrySet().stream().allMatch(part -> canReceive(part.getKey(), part.getValue()))) {
      scatter.merge(_ -> reply.refused(ClientMemoryErrors.REQUEST), false);
      return;
    }
    parts.forEach(scatter::part);
    scatter.merge(
        replies -> {
          switch (spec.name()) {
            case "mget" -> inKeyOrder(List.copyOf(byShard.values()), replies);
            case "mset" -> reply.ok();
            default -> reply.integer(ReplyBytes.sum(replies));
          }
        },
        false);
  }

  private boolean canReceive(int shard, Arguments part) {
    Peer owner = client.router.owner(shard);
    return owner == null || LinkLimits.canReceive(owner, LinkLimits.bytes(part));
  }

  private void inKeyOrder(List<List<Integer>> keys, List<byte[]> replies) {
    byte[][] values = new byte[request.count() - 1][];
    for (int part = 0; part < keys.size(); part++) {
      List<byte[]> found = ReplyBytes.elements(replies.get(part));
      for (int i = 0; i < found.size(); i++) {
        values[keys.get(part).get(i) - 1] = found.get(i);
      }
    }
    ReplyBytes.writeArray(List.of(values), reply);
  }

  /**
   * Polls the keys of a blocking pop in turn, starting at the given argument. Two keys are never
   * polled at once, because both might return an element.
   */
  void pop(int key) {
    int last = request.count() - 1;
    Double seconds =
        Numbers.parseDouble(request.array(), request.offset(last), request.length(last));
    if (key < last) {
      byte[] timeout =
          seconds == null || seconds < 0 ? request.copy(last) : "0.001".getBytes(US_ASCII);
      scatter.part(
          slots.shard(RequestSlots.of(request, key)),
          Arguments.of(request.copy(0), request.copy(key), timeout));
      scatter.merge(
          replies -> {
            if (ReplyBytes.isNull(replies.getFirst())) {
              pop(key + 1);
            } else {
              reply.raw(replies.getFirst());
            }
          },
          true);
    } else if (seconds != null
        && seconds > 0
        && client.peers.now() - scatter.beganMs >= 1000 * seconds) {
      scatter.merge(_ -> reply.nilArray(), true);
    } else {
      scatter.merge(_ -> pop(1), true);
      scatter.delayMerge();
    }
  }
}
