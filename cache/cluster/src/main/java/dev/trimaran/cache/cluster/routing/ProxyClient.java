package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Stands for a client of another node: an ordinary client here, whose requests and replies cross a
 * link. So transactions, blocking and rights need no second implementation.
 */
final class ProxyClient extends RoutedClient {

  /**
   * Requests that run together.
   *
   * @param definitions the number of the users and functions that its node had
   * @param waitedMs how long a blocking request has waited elsewhere
   * @param watches how many {@code WATCH} must have run here before
   */
  private record Forwarded(
      int vnode,
      int epoch,
      long definitions,
      long waitedMs,
      int watches,
      byte[] context,
      List<Arguments> requests) {}

  private final Peer origin;
  private final ArrayDeque<Forwarded> input = new ArrayDeque<>();
  private byte[] context = new byte[0];
  private String user = "";
  private String address = "";
  private long transaction;
  private int watches;
  private long usedMs;

  ProxyClient(Router router, Peer origin, long id) {
    super(router, router.newReply(), outbox -> router.routed.openProxy(id, outbox));
    this.origin = origin;
  }

  /** Writes what {@link #received} reads. */
  static void forward(Link link, long id, PendingRequest pending, long definitions, long waitedMs) {
    Wire out = ClientMessageKind.REQUEST.begin(link).number(id);
    out.number(pending.vnode + 1L).number(pending.epoch).number(definitions).number(waitedMs);
    out.number(pending.watches).bytes(pending.context);
    for (int i = 0; i < pending.requests.size(); i++) {
      out.request(0, pending.requests.get(i));
    }
    link.end();
  }

  /**
   * All of a session that its requests depend on.
   *
   * @param transaction changes when what it has watched is forgotten
   */
  static byte[] context(Session session, boolean resp3, Consistency levels, long transaction) {
    Wire out =
        new Wire()
            .text(session.identity().name())
            .text(session.outbox().remoteAddress())
            .text(session.name());
    out.number(session.database()).flag(resp3).flag(session.noTouch()).flag(session.wantsExport());
    return out.number(levels.write().ordinal())
        .number(levels.read().ordinal())
        .number(transaction)
        .copy();
  }

  void received(WireReader message) {
    int vnode = message.small() - 1;
    int epoch = message.small();
    long definitions = message.number();
    long waitedMs = message.number();
    int watched = message.small();
    View theirs = message.view(new View());
    byte[] last = input.isEmpty() ? context : input.getLast().context();
    byte[] same = theirs.contentEquals(new View().of(last)) ? last : theirs.copy();
    WireReader rest = new WireReader(message.rest().copy());
    List<Arguments> requests = new ArrayList<>(1);
    while (rest.hasMore()) {
      requests.add(new Arguments());
      rest.request(requests.getLast());
    }
    input.add(new Forwarded(vnode, epoch, definitions, waitedMs, watched, same, requests));
    usedMs = peers.now();
    proceed();
    if (isHeld()) {
      router.attend(this);
    }
  }

  @Override
  void proceed() {
    while (!input.isEmpty() && mayBegin() && begin(input.getFirst())) {
      input.removeFirst();
    }
  }

  private boolean mayBegin() {
    return !closed && !isExclusive() && origin.clients().underWay() <= peers.rules().backlogBytes();
  }

  @Override
  boolean isHeld() {
    return !input.isEmpty() && blocked == null;
  }

  /** Runs it, refuses it or sends it back; false where it must wait. */
  private boolean begin(Forwarded next) {
    Arguments last = next.requests().getLast();
    CommandSpec spec = router.routed.find(last);
    if (spec == null) {
      return refuse(ClusterErrors.NOT_IN_A_CLUSTER); // It is one of a later release.
    }
    if (peers.table().definitions().number() < next.definitions()
        || router.routed.isPaused(client, spec, last, peers.wallMs())) {
      return false;
    }
    if (next.vnode() == PendingRequest.NO_VNODE) {
      if (adopt(next.context())) {
        runLocal(last);
      }
      return true;
    }
    if (peers.table().row(next.vnode()).epoch() > next.epoch()) {
      add(PendingRequest.State.UNSENT, next.vnode());
      return true;
    }
    Primary primary = router.primaries.of(next.vnode());
    if (primary == null || primary.epoch() != next.epoch() || !primary.serves()) {
      return router.isDown(next.vnode()) && refuse(ClusterErrors.DOWN);
    }
    boolean writes =
        next.requests().stream()
            .map(router.routed::find)
            .anyMatch(each -> each == null || Route.mayWrite(each));
    if (writes && primary.isCongested()) {
      return false;
    }
    if (adopt(next.context())) {
      run(primary, spec, next, writes);
    }
    return true;
  }

  private boolean refuse(CommandException error) {
    staged.refused(error);
    answerStaged();
    return true;
  }

  private void run(Primary primary, CommandSpec spec, Forwarded next, boolean writes) {
    router.isUp(primary.vnode());
    if (writes && primary.lacksCopies() && consistency().write() != Consistency.Level.ONE) {
      refuse(ClusterErrors.NO_REPLICAS);
      return;
    }
    Arguments last = next.requests().getLast();
    if (next.watches() > watches) {
      router.routed.invalidateWatch(client);
    }
    for (Arguments earlier : next.requests().subList(0, next.requests().size() - 1)) {
      router.run(this, earlier);
      staged.clear();
    }
    switch (Route.of(spec, last)) {
      case WATCH -> {
        watches++;
        runLocal(last);
      }
      case WAIT -> await(primary, last);
      default -> {
        runAt(primary, spec, last, writes);
        if (client.isBlocked() && next.waitedMs() > 0) {
          router.routed.shortenWait(client, next.waitedMs());
        }
      }
    }
  }

  /** {@code WAIT} for one virtual node; its node has checked the numbers. */
  private void await(Primary primary, Arguments request) {
    long copies = Long.parseLong(request.text(1));
    long timeoutMs = Long.parseLong(request.text(2));
    long version = primary.last();
    PendingRequest pending = add(PendingRequest.State.AWAITING, primary.vnode());
    pending.condition =
        _ -> {
          int having = primary.copiesWith(version);
          if (having >= copies || (timeoutMs > 0 && peers.now() - pending.sinceMs >= timeoutMs)) {
            pending.done((":" + having + "\r\n").getBytes(US_ASCII));
          } else if (primary.hasEnded()) {
            pending.comeBack();
          }
          return pending.state != PendingRequest.State.AWAITING;
        };
  }

  /**
   * Takes on the state of its client; false, with an error as the reply, where its user is unknown.
   */
  private boolean adopt(byte[] next) {
    if (next != context) {
      context = next;
      WireReader in = new WireReader(next);
      Session session = client.session();
      user = in.text();
      address = in.text();
      session.name(in.text());
      session.database(in.small());
      staged.resp3(in.flag());
      session.noTouch(in.flag());
      session.wantsExport(in.flag());
      session.consistency(
          new Consistency(
              Consistency.Level.values()[in.small()], Consistency.Level.values()[in.small()]));
      forgetWatches(in.number());
    }
    return router.routed.actAs(client, user) || !refuse(ClusterErrors.NO_USER);
  }

  private void forgetWatches(long present) {
    if (present != transaction && watches > 0) {
      router.routed.unwatch(client);
      watches = 0;
    }
    transaction = present;
  }

  /** Whether it can end: its next request brings all that it knows. */
  boolean isIdle(long forMs) {
    return queue.isEmpty() && input.isEmpty() && watches == 0 && peers.now() - usedMs > forMs;
  }

  @Override
  void deliverStaged() {
    if (staged.hasOverflowed()) {
      staged.clear();
      staged.refused(CommandErrors.OUT_OF_MEMORY);
    }
    reply(true).raw(staged.array(), 0, staged.length());
    origin.clients().end();
    staged.clear();
  }

  @Override
  void deliver(PendingRequest done) {
    reply(!done.cameBack).raw(done.reply, 0, done.cameBack ? 0 : done.reply.length);
    origin.clients().end();
  }

  private Wire reply(boolean hasRun) {
    return ClientMessageKind.REPLY
        .begin(origin.clients())
        .number(client.session().id())
        .flag(hasRun);
  }

  /** Its own node sends it again. */
  @Override
  void resend(PendingRequest oldest) {
    oldest.cameBack = true;
    oldest.state = PendingRequest.State.DONE;
  }

  /** Only its own node ends its client. */
  @Override
  public void close() {}

  @Override
  public String remoteAddress() {
    return address;
  }
}
