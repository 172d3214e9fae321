package dev.trimaran.raft.kv.api.call;

import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.RaftNode;
import io.grpc.Context;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks permissions for the calls that the state machine does not check, and for open streams. */
public final class Authorizer {

  /** The caller of requests that the node makes itself and that no client can influence. */
  public static final Caller ROOT = Caller.ofCertificate(AuthState.ROOT);

  private static final Logger LOG = LoggerFactory.getLogger(Authorizer.class);

  private static final Context.Key<Caller> CALLER =
      Context.keyWithDefault("caller", Caller.ANONYMOUS);

  /** A permission check. */
  @FunctionalInterface
  public interface Check {

    /** Returns the error for the client, or null if the request is permitted. */
    @Nullable KvError apply(Access access);
  }

  private final RaftNode node;
  private final KvReader reader;
  private final Set<Runnable> rechecks = ConcurrentHashMap.newKeySet();

  public Authorizer(RaftNode node, KvReader reader) {
    this.node = node;
    this.reader = reader;
  }

  /** Returns the caller of the current gRPC call. Must be called on the handler's thread. */
  public static Caller caller() {
    return CALLER.get();
  }

  /** Returns a context in which requests run as the given caller. */
  public static Context as(Caller caller) {
    return Context.current().withValue(CALLER, caller);
  }

  /** Checks a permission against this node's state, which may lag behind the cluster. */
  public @Nullable KvError check(Caller caller, Check check) {
    return check.apply(reader.access(caller));
  }

  /** Like {@link #check}, but throws the error as a gRPC status. */
  public void require(Caller caller, Check check) {
    KvError denied = check(caller, check);
    if (denied != null) {
      throw Statuses.of(denied);
    }
  }

  /** Completes once this node has applied every auth change that was committed before the call. */
  public CompletableFuture<?> catchUp() {
    return node.isCurrent() ? CompletableFuture.completedFuture(null) : node.readIndex();
  }

  /** Checks a permission after the read index, so that a revoked permission is never granted. */
  public CompletableFuture<Void> confirm(Caller caller, Check check) {
    return catchUp().thenRun(() -> require(caller, check));
  }

  /** Like {@link #confirm}, for calls that need no read index while authentication is disabled. */
  public CompletableFuture<Void> confirmIfEnabled(Caller caller, Check check) {
    return reader.auth().isEnabled()
        ? confirm(caller, check)
        : CompletableFuture.completedFuture(null);
  }

  /**
   * Runs {@code recheck} after every auth change, until {@link #unwatch} is called. The callback
   * runs on the thread that applies commands, before any later write is visible, and must not
   * block.
   */
  public void watch(Runnable recheck) {
    rechecks.add(recheck);
  }

  public void unwatch(Runnable recheck) {
    rechecks.remove(recheck);
  }

  /** Lets all open calls check their permissions again. */
  public void authChanged() {
    for (Runnable recheck : rechecks) {
      try {
        recheck.run();
      } catch (RuntimeException e) {
        // The failure of one client's stream must not stop the state machine.
        LOG.error("could not notify an open call of a change of permissions", e);
      }
    }
  }
}
