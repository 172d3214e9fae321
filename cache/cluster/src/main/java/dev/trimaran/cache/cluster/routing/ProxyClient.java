package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.core.commands.server.LogWait;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Represents a client of another node. To the engine it is an ordinary client, whose requests and
 * replies happen to cross a link. Transactions, blocking and permissions therefore need no second
 * implementation.
 */
final class ProxyClient extends RoutedClient {

  /** The estimated memory of the session, for which this node has counted no connection. */
  private static final int SESSION_BYTES = 1 << 10;

  private final Peer origin;
  private ArrayDeque<ForwardedRequest> input = new ArrayDeque<>();
  private byte[] context = new byte[0];
  private String user = "";
  private String address = "";
  private long transaction;
  private int watches;
  private long usedMs;

  ProxyClient(Router router, Peer origin, long id) {
    super(router, router.newReply());
    this.origin = origin;
    client = router.routed.openProxy(id, this);
    router.budget.retain(SESSION_BYTES);
  }

  /** Handles a {@code REQUEST} message. */
  void received(WireReader message) {
    byte[] previous = input.isEmpty() ? context : input.getLast().context();
    input.add(ForwardedRequest.read(message, previous, peers.now(), this::fits));
    router.budget.add(input.getLast().bytes());
    hasGrown |= input.size() > INITIAL_CAPACITY;
    usedMs = peers.now();
    proceed();
    if (isHeld()) {
      router.attend(this);
    }
  }

  @Override
  void proceed() {
    while (!input.isEmpty() && mayBegin() && begin(input.getFirst())) {
      router.budget.add(-input.removeFirst().bytes());
    }
  }

  private boolean mayBegin() {
    return !isClosed()
        && !isExclusive()
        && mayDeliver()
        && (queue.isEmpty() || !router.budget.isTight());
  }

  @Override
  void trimQueues() {
    hasGrown |= input.size() > INITIAL_CAPACITY;
    input = new ArrayDeque<>(input);
  }

  @Override
  boolean mayDeliver() {
    return !LinkLimits.isCongested(origin);
  }

  @Override
  void releaseInput() {
    input.forEach(request -> router.budget.add(-request.bytes()));
    input.clear();
    router.budget.retain(-SESSION_BYTES);
  }

  @Override
  boolean isHeld() {
    return !input.isEmpty() && !isBlockedHere();
  }

  /** Runs, rejects or returns a request. Returns false if the request must wait. */
  private boolean begin(ForwardedRequest next) {
    Arguments last = next.requests().getLast();
    CommandSpec spec = router.routed.find(last);
    if (spec == null && ClientMemoryErrors.isDiscarded(last)) {
      return reject(ClientMemoryErrors.REQUEST);
    }
    if (spec == null) {
      return reject(ClusterErrors.NOT_IN_A_CLUSTER); // The command is from a later release.
    }
    if (peers.table().definitions().number() < next.definitions()
        || router.routed.isPaused(client, spec, last, peers.wallMs())) {
      return false;
    }
    if (next.shard() == PendingRequest.NO_SHARD) {
      if (adopt(next.context())) {
        runLocal(last);
      }
      return true;
    }
    if (peers.table().row(next.shard()).epoch() > next.epoch()) {
      add(next.shard(), next.startedMs(), false).returned();
      return true;
    }
    Primary primary = router.primaries.of(next.shard());
    if (primary == null || primary.epoch() != next.epoch() || !primary.serves()) {
      return router.isDown(next.shard()) && reject(ClusterErrors.DOWN);
    }
    if (router.broadcasts.delays(spec)) {
      return false;
    }
    boolean writes = Route.mayWrite(spec) || queuesWrite(next.requests());
    if (writes && primary.isCongested()) {
      return false;
    }
    if (adopt(next.context())) {
      run(primary, spec, next, writes);
    }
    return true;
  }

  /** Returns whether a request before the final {@code EXEC} may write. */
  private boolean queuesWrite(List<Arguments> requests) {
    for (int i = 0; i < requests.size() - 1; i++) {
      CommandSpec spec = router.routed.find(requests.get(i));
      if (spec == null || Route.mayWrite(spec)) {
        return true;
      }
    }
    return false;
  }

  private boolean reject(CommandException error) {
    staged.refused(error);
    answerStaged();
    return true;
  }

  private void run(Primary primary, CommandSpec spec, ForwardedRequest next, boolean writes) {
    router.markUp(primary.shard());
    if (writes && lacksReplicas(primary)) {
      reject(ClusterErrors.NO_REPLICAS);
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
      case WAIT -> {
        if (spec.name().equals(LogWait.NAME)) {
          awaitLog(primary, LogWait.of(last), next.startedMs());
        } else {
          awaitReplicas(primary, last, next.startedMs());
        }
      }
      default -> runAt(primary, spec, last, writes, next.startedMs());
    }
  }

  /** Runs {@code WAIT} for one shard. The client's node has validated the arguments. */
  private void awaitReplicas(Primary primary, Arguments request, long startedMs) {
    long wanted = Long.parseLong(request.text(1));
    long timeoutMs = Long.parseLong(request.text(2));
    long version = primary.last();
    PendingRequest.Condition replicated =
        waiting -> {
          int replicas = primary.replicasWith(version);
          if (replicas >= wanted || (timeoutMs > 0 && peers.now() - startedMs >= timeoutMs)) {
            waiting.done((":" + replicas + "\r\n").getBytes(US_ASCII));
          } else if (primary.hasEnded()) {
            waiting.interrupt();
          }
          return waiting.state() != PendingRequest.State.AWAITING;
        };
    add(primary.shard(), startedMs, false).await(replicated);
  }

  /** Runs {@code WAITAOF} for one shard, and answers 1 if the log is synced or else 0. */
  private void awaitLog(Primary primary, LogWait wait, long startedMs) {
    BooleanSupplier isSynced = router.primaries.syncBarrier();
    if (isSynced == null && wait.isLocal()) {
      reject(LogWait.NO_LOG);
      return;
    }
    PendingRequest.Condition synced =
        waiting -> {
          boolean isDone = isSynced != null && isSynced.getAsBoolean();
          boolean isLate = wait.timeoutMs() > 0 && peers.now() - startedMs >= wait.timeoutMs();
          if (isDone || isLate || !wait.isLocal() || router.primaries.syncBarrier() == null) {
            waiting.done((isDone ? ":1\r\n" : ":0\r\n").getBytes(US_ASCII));
          } else if (primary.hasEnded()) {
            waiting.interrupt();
          }
          return waiting.state() != PendingRequest.State.AWAITING;
        };
    add(primary.shard(), startedMs, false).await(synced);
  }

  /**
   * Applies the client's session state. If the client's user does not exist on this node, answers
   * with an error and returns false.
   */
  private boolean adopt(byte[] encoded) {
    if (encoded != context) {
      context = encoded;
      SessionContext next = SessionContext.decode(encoded);
      Session session = client.session();
      user = next.user();
      address = next.address();
      session.name(next.name());
      session.library(next.library());
      session.database(next.database());
      staged.resp3(next.resp3());
      session.noTouch(next.noTouch());
      session.wantsExport(next.wantsExport());
      session.consistency(next.consistency());
      forgetWatches(next.transaction());
    }
    return router.routed.actAs(client, user) || !reject(ClusterErrors.NO_USER);
  }

  private void forgetWatches(long present) {
    if (present != transaction && watches > 0) {
      router.routed.unwatch(client);
      watches = 0;
    }
    transaction = present;
  }

  /** Returns whether the proxy can be closed. The next request would restore all of its state. */
  boolean isIdle(long forMs) {
    return queue.isEmpty() && input.isEmpty() && watches == 0 && peers.now() - usedMs > forMs;
  }

  @Override
  void deliverStaged(boolean mayHaveWritten) {
    send(staged, mayHaveWritten);
  }

  private void send(Reply answer, boolean mayHaveWritten) {
    if (answer.hasOverflowed()
        || !LinkLimits.hasRoomForReply(router.budget, answer.length())
        || !LinkLimits.canReceive(origin, answer.length())) {
      answer.clear();
      answer.refused(ClientMemoryErrors.ofReply(mayHaveWritten));
    }
    Wire out = reply(ReplyStatus.ANSWERED);
    out.makeRoom(answer.length());
    answer.writeTo(out::raw);
    origin.clients().end();
    answer.clear();
  }

  @Override
  void deliver(PendingRequest done) {
    Reply buffered = done.bufferedReply();
    if (buffered != null) {
      send(buffered, done.writes());
      return;
    }
    ReplyStatus status = done.isDone() ? ReplyStatus.ANSWERED : ReplyStatus.RETURNED;
    reply(status).raw(done.reply(), 0, done.reply().length);
    origin.clients().end();
  }

  private Wire reply(ReplyStatus status) {
    return ClientMessageKind.REPLY
        .begin(origin.clients())
        .number(client.session().id())
        .number(status.ordinal());
  }

  /** Returns the request to the client's node, which sends it again. */
  @Override
  boolean resend(PendingRequest oldest) {
    return true;
  }

  @Override
  void resolved(PendingRequest blockedRequest, Arguments absolute) {
    blockedRequest.resolve(absolute);
    reply(ReplyStatus.RESOLVED).request(0, absolute);
    origin.clients().end();
  }

  @Override
  void checkForwarded(int sent) {
    Checks.that(sent == 0, "a proxy never forwards a request");
  }

  /** Does nothing, because only the client's node closes the client. */
  @Override
  public void close() {}

  @Override
  public String remoteAddress() {
    return address;
  }
}
