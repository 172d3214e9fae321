package dev.trimaran.raft.kv.api.admin;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.MemberAddRequest;
import dev.trimaran.raft.client.etcd.MemberAddResponse;
import dev.trimaran.raft.client.etcd.MemberListRequest;
import dev.trimaran.raft.client.etcd.MemberListResponse;
import dev.trimaran.raft.client.etcd.MemberPromoteRequest;
import dev.trimaran.raft.client.etcd.MemberPromoteResponse;
import dev.trimaran.raft.client.etcd.MemberRemoveRequest;
import dev.trimaran.raft.client.etcd.MemberRemoveResponse;
import dev.trimaran.raft.client.etcd.MemberUpdateRequest;
import dev.trimaran.raft.client.etcd.MemberUpdateResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.MemberErrors;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.members.EtcdMembers;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.cluster.ListReads;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.NewMember;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code Cluster} service, which lists and changes the members. A change applies to every Raft
 * group of the server, not only to the key-value store.
 *
 * <ul>
 *   <li>A member that is added as a voter is listed as one, but counts in no quorum until it has
 *       caught up. A mistyped address therefore cannot cost the quorum, as it can in etcd.
 *   <li>A learner is never promoted automatically, because older versions of kubeadm fail if they
 *       find their learner already promoted.
 *   <li>A promotion or removal returns only when every group has committed the new voters, because
 *       the caller may switch a machine off next.
 * </ul>
 */
public final class ClusterService extends ClusterGrpc.ClusterImplBase {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterService.class);

  private final ServiceContext services;
  private final EtcdMembers members;
  private final Membership membership;

  public ClusterService(ServiceContext services, Membership membership) {
    this.services = services;
    this.members = services.members();
    this.membership = membership;
  }

  @Override
  public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
    CompletableFuture<?> caughtUp =
        request.getLinearizable()
            ? CompletableFuture.allOf(services.node().readIndex(), membership.read())
            : CompletableFuture.completedFuture(null);
    reply(
        observer,
        caughtUp,
        _ ->
            MemberListResponse.newBuilder()
                .setHeader(header())
                .addAllMembers(members.current())
                .build());
  }

  @Override
  public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> observer) {
    reply(
        observer,
        change(() -> {
          var member =
              NewMember.of("", members.addresses(request.getPeerURLsList()).toArray(String[]::new));
          return membership.add(request.getIsLearner() ? member.asLearner() : member);
        }),
        added ->
            MemberAddResponse.newBuilder()
                .setHeader(header())
                .setMember(members.describe(added))
                .addAllMembers(members.current())
                .build());
  }

  @Override
  public void memberRemove(
      MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> observer) {
    reply(
        observer,
        change(() -> membership.remove(id(request.getID()))),
        _ ->
            MemberRemoveResponse.newBuilder()
                .setHeader(header())
                .addAllMembers(members.current())
                .build());
  }

  @Override
  public void memberUpdate(
      MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> observer) {
    reply(
        observer,
        change(() ->
            membership.update(id(request.getID()), members.addresses(request.getPeerURLsList()))),
        _ ->
            MemberUpdateResponse.newBuilder()
                .setHeader(header())
                .addAllMembers(members.current())
                .build());
  }

  @Override
  public void memberPromote(
      MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> observer) {
    reply(
        observer,
        change(() -> membership.promote(id(request.getID()))),
        _ ->
            MemberPromoteResponse.newBuilder()
                .setHeader(header())
                .addAllMembers(members.current())
                .build());
  }

  /** As in etcd, the headers of this service have no revision. */
  private ResponseHeader header() {
    return services.headers().at(0);
  }

  private static NodeId id(long value) {
    if (value == 0) {
      throw Statuses.of(KvError.MEMBER_NOT_FOUND);
    }
    return new NodeId(value);
  }

  /** Starts a change. After the request timeout, the call fails but the change continues. */
  private <T> CompletableFuture<T> change(Supplier<CompletableFuture<T>> request) {
    long timeoutMs = services.limits().requestTimeout().toMillis();
    Caller caller = Authorizer.caller();
    return ListReads.beforeChange(membership)
        .thenCompose(_ -> services.authorizer().confirm(caller, Access::checkRoot))
        .thenCompose(_ -> request.get().orTimeout(timeoutMs, TimeUnit.MILLISECONDS));
  }

  private <T, R> void reply(
      StreamObserver<R> observer, CompletableFuture<T> outcome, Function<T, R> response) {
    var _ =
        outcome
            .thenApply(response)
            .whenComplete((result, failure) -> {
              if (failure == null) {
                observer.onNext(result);
                observer.onCompleted();
              } else {
                observer.onError(status(failure));
              }
            });
  }

  private StatusRuntimeException status(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof MembershipException rejected) {
      // etcd's clients match fixed messages, so only the log can carry the details.
      LOG.info("a request to etcd's member API failed: {}", rejected.getMessage());
      return MemberErrors.of(rejected, membership.list().voters().size());
    }
    return cause instanceof TimeoutException ? Statuses.of(KvError.TIMEOUT) : Statuses.of(failure);
  }
}
