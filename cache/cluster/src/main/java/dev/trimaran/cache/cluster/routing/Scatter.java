package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A request for several virtual nodes, or for several nodes: sends a part to each, and makes one
 * reply of theirs. The parts are not one step: others may see some of them done before the rest.
 */
final class Scatter {

  /** A pop over several slots tries its keys again after this time. */
  private static final long POLL_MS = 50;

  private static final Word COUNT = Word.of("COUNT");

  private final ConnectedClient client;
  private final CommandSpec spec;
  private final Arguments request;
  private final boolean silent;
  private final Slots slots;
  private final byte[] context;
  private final long beganMs;
  private final Reply reply = new Reply();
  private List<PendingRequest> parts = new ArrayList<>();

  /** The time before which the replies are not merged. */
  private long notBeforeMs = Long.MIN_VALUE;

  Scatter(ConnectedClient client, CommandSpec spec, Arguments request, boolean silent) {
    this.client = client;
    this.spec = spec;
    this.request = request;
    this.silent = silent;
    slots = client.router.slots;
    context = client.forwarding.context();
    beganMs = client.startedMs();
    reply.resp3(client.staged.resp3());
  }

  /** Returns whether the arguments of {@code WAIT} are valid. */
  static boolean isValidWait(Arguments request) {
    View word = new View();
    return word.of(request, 1).isInteger()
        && word.of(request, 2).isInteger()
        && word.integer() >= 0;
  }

  void begin(Route route) {
    switch (spec.name()) {
      case "scan" -> scan(request.text(1), new ArrayList<>());
      case "randomkey" -> randomKey();
      case "wait" -> await();
      case "info" -> info();
      default -> {
        switch (route) {
          case SPLIT -> split();
          case POP -> pop(1);
          case DATABASE -> {
            vnodes().forEach(vnode -> part(vnode, request));
            merge(this::add, false);
          }
          default -> everyNode();
        }
      }
    }
  }

  private PendingRequest part(int vnode, Arguments part) {
    // A part of a blocking pop only polls, so it starts with its timeout already expired.
    long sinceMs = spec.is(Flag.BLOCKING) ? client.peers.now() - POLL_MS : beganMs;
    PendingRequest pending =
        client.forwarding.add(vnode, Replay.of(part, context), Route.mayWrite(spec), sinceMs);
    pending.markSilent();
    parts.add(pending);
    if (pending.writes()) {
      client.wroteTo(vnode);
    }
    if (spec.is(Flag.BLOCKING)) {
      pending.markBlocking();
    }
    if (vnode != PendingRequest.NO_VNODE) {
      client.forwarding.send(pending);
    }
    return pending;
  }

  /**
   * Sets what happens when the parts so far are answered, none with an error: it writes the reply,
   * or asks again.
   *
   * @param mayAskAgain then no later request of the client begins meanwhile
   */
  private void merge(Consumer<List<byte[]>> then, boolean mayAskAgain) {
    List<PendingRequest> asked = parts;
    parts = new ArrayList<>();
    PendingRequest merging = client.add();
    if (mayAskAgain) {
      merging.markExclusive();
    }
    if (spec.is(Flag.BLOCKING)) {
      merging.markBlocking();
    }
    merging.mergeWith(_ -> {
      if (client.peers.now() < notBeforeMs) {
        return false;
      }
      Optional<PendingRequest> failed =
          asked.stream()
              .filter(part ->
                  part.vnode() != PendingRequest.NO_VNODE && ReplyBytes.isError(part.reply()))
              .findFirst();
      failed.ifPresentOrElse(
          part -> reply.raw(part.reply()),
          () -> then.accept(asked.stream().map(part -> part.reply()).toList()));
      if (silent || reply.length() == 0) {
        merging.markSilent();
      }
      merging.done(Arrays.copyOf(reply.array(), reply.length()));
      return true;
    });
  }

  /** The plain port is about all virtual nodes, the cluster port about those of this node. */
  private List<Integer> vnodes() {
    Peers peers = client.peers;
    return IntStream.range(0, slots.vnodes())
        .filter(
            vnode -> !client.redirects || peers.table().row(vnode).primary().equals(peers.self()))
        .boxed()
        .toList();
  }

  /** Sums numbers and joins lists; a command that writes and counts nothing answers OK. */
  private void add(List<byte[]> replies) {
    switch (spec.name()) {
      case "mset", "flushall", "flushdb" -> reply.ok();
      case "keys" ->
          list(replies.stream().flatMap(keys -> ReplyBytes.elements(keys).stream()).toList());
      default -> reply.integer(replies.stream().mapToLong(ReplyBytes::integer).sum());
    }
  }

  private void list(List<byte[]> elements) {
    reply.array(elements.size());
    elements.forEach(reply::raw);
  }

  private void split() {
    int step = spec.keys().getFirst().step();
    if ((request.count() - 1) % step != 0) {
      merge(_ -> reply.refused(CommandErrors.wrongNumberOfArguments(spec.name())), false);
      return;
    }
    Map<Integer, List<Integer>> byVnode = new LinkedHashMap<>();
    for (int i = 1; i < request.count(); i += step) {
      byVnode
          .computeIfAbsent(slots.vnode(RequestSlots.of(request, i)), _ -> new ArrayList<>())
          .add(i);
    }
    byVnode.forEach((vnode, keys) -> {
      Arguments some = new Arguments();
      some.begin(request.array());
      some.add(request.offset(0), request.length(0));
      keys.forEach(key ->
          IntStream.range(key, key + step)
              .forEach(i -> some.add(request.offset(i), request.length(i))));
      part(vnode, some);
    });
    merge(
        spec.name().equals("mget")
            ? replies -> inOrder(List.copyOf(byVnode.values()), replies)
            : this::add,
        false);
  }

  private void inOrder(List<List<Integer>> keys, List<byte[]> replies) {
    byte[][] values = new byte[request.count() - 1][];
    for (int part = 0; part < keys.size(); part++) {
      List<byte[]> found = ReplyBytes.elements(replies.get(part));
      for (int i = 0; i < found.size(); i++) {
        values[keys.get(part).get(i) - 1] = found.get(i);
      }
    }
    list(List.of(values));
  }

  /** Tries one key after the other, never two at once: each might give an element. */
  private void pop(int key) {
    int last = request.count() - 1;
    Double seconds =
        Numbers.parseDouble(request.array(), request.offset(last), request.length(last));
    if (key < last) {
      byte[] timeout =
          seconds == null || seconds < 0 ? request.copy(last) : "0.001".getBytes(US_ASCII);
      part(
          slots.vnode(RequestSlots.of(request, key)),
          Arguments.of(request.copy(0), request.copy(key), timeout));
      merge(
          replies -> {
            if (ReplyBytes.isNull(replies.getFirst())) {
              pop(key + 1);
            } else {
              reply.raw(replies.getFirst());
            }
          },
          true);
    } else if (seconds != null && seconds > 0 && client.peers.now() - beganMs >= 1000 * seconds) {
      merge(_ -> reply.nilArray(), true);
    } else {
      merge(_ -> pop(1), true);
      notBeforeMs = client.peers.now() + POLL_MS;
    }
  }

  /** Goes on with the next virtual node while it has found fewer keys than were asked for. */
  private void scan(String given, List<byte[]> found) {
    boolean isNumber = given.matches("[0-9]{1,18}");
    int from = isNumber && slots.isSpread() ? VNodeStore.vnodeOfCursor(Long.parseLong(given)) : 0;
    Integer vnode = vnodes().stream().filter(each -> each >= from).findFirst().orElse(null);
    if (vnode == null) {
      merge(_ -> scanned("0", found), true);
      return;
    }
    byte[][] words =
        IntStream.range(0, request.count()).mapToObj(request::copy).toArray(byte[][]::new);
    words[1] =
        (vnode == from || !isNumber ? given : Long.toString(VNodeStore.firstCursor(vnode)))
            .getBytes(UTF_8);
    part(vnode, Arguments.of(words));
    merge(
        replies -> {
          List<byte[]> answer = ReplyBytes.elements(replies.getFirst());
          String next = ReplyBytes.text(answer.getFirst());
          found.addAll(ReplyBytes.elements(answer.getLast()));
          boolean isAtNext =
              slots.isSpread() && VNodeStore.vnodeOfCursor(Long.parseLong(next)) > vnode;
          if (isAtNext && found.size() < scanCount()) {
            scan(next, found);
          } else {
            scanned(next, found);
          }
        },
        true);
  }

  private long scanCount() {
    long count = 10;
    for (int i = 2; i + 1 < request.count(); i += 2) {
      count = request.is(i, COUNT) ? Long.parseLong(request.text(i + 1)) : count;
    }
    return count;
  }

  private void scanned(String cursor, List<byte[]> found) {
    reply.array(2);
    reply.bulk(cursor);
    list(found);
  }

  /** Draws a virtual node by its size. */
  private void randomKey() {
    List<Integer> vnodes = vnodes();
    vnodes.forEach(vnode -> part(vnode, Arguments.of("DBSIZE")));
    merge(
        sizes -> {
          long all = sizes.stream().mapToLong(ReplyBytes::integer).sum();
          long left = Math.floorMod(client.router.randomness.nextLong(), Math.max(1, all));
          for (int i = 0; i < sizes.size(); i++) {
            left -= ReplyBytes.integer(sizes.get(i));
            if (left < 0) {
              part(vnodes.get(i), request);
              merge(keys -> reply.raw(keys.getFirst()), true);
              return;
            }
          }
          reply.nil();
        },
        true);
  }

  /** The fewest copies that have what the client has written to any virtual node. */
  private void await() {
    client.written.stream().forEach(vnode -> part(vnode, request));
    long otherwise = Math.max(0, client.peers.table().row(0).inSync().size() - 1);
    merge(
        copies ->
            reply.integer(
                client.written.confirm(
                    copies.stream().mapToLong(ReplyBytes::integer).min().orElse(otherwise))),
        true);
  }

  /** Asks this node first, and those others that answer. */
  private void askNodes(Arguments ofOthers) {
    Peers peers = client.peers;
    client.forwarding.send(
        part(PendingRequest.NO_VNODE, request), requireNonNull(peers.of(peers.self())));
    for (Peer peer : peers.all()) {
      if (!peer.isSelf() && !peer.isLost()) {
        client.forwarding.send(part(PendingRequest.NO_VNODE, ofOthers), peer);
      }
    }
  }

  private void everyNode() {
    askNodes(request);
    merge(replies -> NodeReplies.merge(spec, request, replies, reply), true);
  }

  /** The figures of this node, but the keys of all. */
  private void info() {
    askNodes(Arguments.of("INFO", "keyspace"));
    merge(
        replies -> {
          if (ReplyBytes.isError(replies.getFirst())) {
            reply.raw(replies.getFirst());
          } else {
            reply.verbatim(
                InfoTotals.mergeTexts(
                    replies.stream()
                        .filter(each -> !ReplyBytes.isError(each))
                        .map(ReplyBytes::text)
                        .toList()));
          }
        },
        false);
  }
}
