package dev.trimaran.raft.kv.api.auth;

import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies the caller of every call, and admits the call according to {@link MethodPermission}.
 *
 * <ol>
 *   <li>A method that the table does not list is denied, even while authentication is disabled. The
 *       first test of a new method then shows the omission (CVE-2026-33413).
 *   <li>A node that is behind a token catches up before it verifies the token. A client could
 *       otherwise log in at one node and be rejected by the next.
 *   <li>A node that knows a leader catches up before it rejects a caller, who may have been granted
 *       a role a moment ago.
 *   <li>A node catches up before it admits a call that needs {@code root}. A node in a network
 *       partition would otherwise hand a snapshot to a former administrator.
 *   <li>The caller is identified once, when the call starts. A stream therefore keeps its user when
 *       the token expires (etcd#12385), although it still loses revoked permissions.
 *   <li>A call waits for the {@link StartupBarrier}, and fails with a retryable error if the wait
 *       times out. A deleted user could otherwise read again after a restart, and a valid user
 *       would get "permission denied", which clients take as final.
 *   <li>The calls that diagnose a node do not wait if the node's own state permits them. They
 *       reveal no keys, and operators need them most when the node cannot catch up.
 * </ol>
 */
final class AuthGuard {

  private static final Logger LOG = LoggerFactory.getLogger(AuthGuard.class);

  /** Answers even before the initial root user exists, and then reports NOT_SERVING. */
  private static final String HEALTH_SERVICE = "grpc.health.v1.Health";

  private static final Status AWAITING_ROOT =
      Statuses.nodeUnavailable(InitialRoot.PENDING + "; retry shortly");

  static final Status CATCHING_UP =
      Statuses.nodeUnavailable(StartupBarrier.PENDING + "; retry, or use another node");

  private static final String STATUS = "etcdserverpb.Maintenance/Status";
  private static final Set<String> MEMBER_LISTS =
      Set.of("etcdserverpb.Cluster/MemberList", "trimaran.members.Members/List");

  private final ServiceContext services;
  private final Authenticator authenticator;
  private final InitialRoot initialRoot;
  private final StartupBarrier barrier;

  AuthGuard(
      ServiceContext services,
      Authenticator authenticator,
      InitialRoot initialRoot,
      StartupBarrier barrier) {
    this.services = services;
    this.authenticator = authenticator;
    this.initialRoot = initialRoot;
    this.barrier = barrier;
  }

  /** Returns the service with each of its methods guarded. */
  ServerServiceDefinition guard(ServerServiceDefinition service) {
    var guarded = ServerServiceDefinition.builder(service.getServiceDescriptor());
    service.getMethods().forEach(method -> guarded.addMethod(guard(method)));
    return guarded.build();
  }

  private <Q, R> ServerMethodDefinition<Q, R> guard(ServerMethodDefinition<Q, R> method) {
    MethodPermission permission =
        MethodPermission.of(method.getMethodDescriptor().getFullMethodName());
    if (permission == null) {
      return method.withServerCallHandler(
          (call, _) -> reject(call, Statuses.asStatus(KvError.PERMISSION_DENIED)));
    }
    boolean isProbe = HEALTH_SERVICE.equals(method.getMethodDescriptor().getServiceName());
    return isProbe && permission == MethodPermission.NONE
        ? method
        : method.withServerCallHandler(new Handler<>(permission, method.getServerCallHandler()));
  }

  private static <Q> Listener<Q> reject(ServerCall<Q, ?> call, Status status) {
    call.close(status, new Metadata());
    return new Listener<>() {};
  }

  private final class Handler<Q, R> implements ServerCallHandler<Q, R> {

    private final MethodPermission permission;
    private final ServerCallHandler<Q, R> next;

    Handler(MethodPermission permission, ServerCallHandler<Q, R> next) {
      this.permission = permission;
      this.next = next;
    }

    @Override
    public Listener<Q> startCall(ServerCall<Q, R> call, Metadata headers) {
      // Read before the state, which could otherwise be older than the barrier.
      boolean hasCaughtUp = barrier.isPassed();
      AuthState state = services.reader().auth();
      if (initialRoot.isPending(state)) {
        return reject(call, AWAITING_ROOT);
      }
      if (permission == MethodPermission.NONE) {
        return next.startCall(call, headers);
      }
      String text = Authenticator.token(headers);
      Token token = text == null ? null : Token.parse(text);
      if (Authenticator.isAhead(token, state)) {
        return startAfterCatchUp(call, headers, null);
      }
      Caller caller =
          text == null
              ? authenticator.ofConnection(call.getAttributes())
              : authenticator.ofToken(token, state);
      if (!hasCaughtUp) {
        return isDiagnostic(call, caller)
                && services.authorizer().check(caller, this::check) == null
            ? start(caller, call, headers)
            : startAfterCatchUp(call, headers, null);
      }
      if (!state.isEnabled()) {
        return start(caller, call, headers);
      }
      KvError denied = services.authorizer().check(caller, this::check);
      if (denied == null && permission != MethodPermission.ROOT) {
        return start(caller, call, headers);
      }
      return denied != null && services.node().view().leader() == null
          ? reject(call, Statuses.asStatus(denied))
          : startAfterCatchUp(call, headers, denied);
    }

    /**
     * Status shows no more than the public metrics and probes. A member change explains a missing
     * quorum, and checks its caller again if there is one, but it cannot verify a token again.
     */
    private boolean isDiagnostic(ServerCall<Q, R> call, Caller caller) {
      String method = call.getMethodDescriptor().getFullMethodName();
      boolean explainsMissingQuorum =
          MEMBER_LISTS.contains(method)
              || (permission == MethodPermission.MEMBER_CHANGE && caller.isAnonymous());
      return method.equals(STATUS)
          || (explainsMissingQuorum && services.node().view().leader() == null);
    }

    private @Nullable KvError check(Access access) {
      return switch (permission) {
        case NONE, WATCHED_KEYS -> null;
        case USER, KEYS, OWN_ACCOUNT, ALARM -> access.checkUser();
        case ROOT, MEMBER_CHANGE -> access.checkRoot();
      };
    }

    private Listener<Q> start(Caller caller, ServerCall<Q, R> call, Metadata headers) {
      return caller.isAnonymous()
          ? next.startCall(call, headers)
          : Contexts.interceptCall(Authorizer.as(caller), call, headers, next);
    }

    /**
     * Decides about the call once this node has caught up.
     *
     * @param denied the error according to the current state, which stands if the catch-up fails
     */
    private Listener<Q> startAfterCatchUp(
        ServerCall<Q, R> call, Metadata headers, @Nullable KvError denied) {
      var listener = new DeferredListener<Q>();
      var _ =
          barrier
              .catchUp()
              .handleAsync(
                  (result, failure) -> {
                    listener.start(() ->
                        failure == null
                            ? decide(call, headers)
                            : reject(call, rejection(failure, denied)));
                    return null;
                  },
                  Context.current().fixedContextExecutor(Thread::startVirtualThread))
              .exceptionally(failure -> {
                LOG.debug("a call failed after its caller had been checked", failure);
                return reject(call, Statuses.of(failure).getStatus());
              });
      return listener;
    }

    private Status rejection(Throwable failure, @Nullable KvError denied) {
      if (denied != null) {
        return Statuses.asStatus(denied);
      }
      return barrier.isPassed() ? Statuses.of(failure).getStatus() : CATCHING_UP;
    }

    private Listener<Q> decide(ServerCall<Q, R> call, Metadata headers) {
      String text = Authenticator.token(headers);
      Caller caller =
          text == null
              ? authenticator.ofConnection(call.getAttributes())
              : authenticator.ofToken(Token.parse(text), services.reader().auth());
      KvError denied = services.authorizer().check(caller, this::check);
      return denied == null
          ? Contexts.interceptCall(Authorizer.as(caller), call, headers, next)
          : reject(call, Statuses.asStatus(denied));
    }
  }
}
