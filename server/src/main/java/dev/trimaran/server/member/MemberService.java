package dev.trimaran.server.member;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.trimaran.base.NodeId;
import dev.trimaran.cache.cluster.table.NodeCount;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ListMembersRequest;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.client.members.PromoteMemberRequest;
import dev.trimaran.raft.client.members.RemoveMemberRequest;
import dev.trimaran.raft.client.members.UpdateMemberRequest;
import dev.trimaran.raft.kv.cluster.ListReads;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.raft.node.model.NewMember;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC service behind {@code trimaran member}. It resolves names, and passes each change to the
 * member list. Unlike etcd's member API, it replies as soon as the list contains the change.
 */
public final class MemberService extends MembersGrpc.MembersImplBase {

  private final Membership membership;
  private final MemberListings listings;
  private final MemberAccess access;

  /** Declares the named node's cache data lost. Null if this node is not in a cache cluster. */
  private volatile @Nullable Function<String, CompletableFuture<Void>> declareLost;

  private volatile Supplier<OwnershipTable> cacheTable = () -> OwnershipTable.EMPTY;

  public MemberService(Membership membership, MemberListings listings, MemberAccess access) {
    this.membership = membership;
    this.listings = listings;
    this.access = access;
  }

  public MemberAccess access() {
    return access;
  }

  /** Returns the service as the given port must serve it, with {@link MemberAccess} applied. */
  public BindableService on(MemberAccess.Port port) {
    return () -> access.guard(bindService(), port);
  }

  /** Connects the service to the cache cluster, for requests that set {@code lost}. */
  public void onLost(Function<String, CompletableFuture<Void>> action) {
    declareLost = action;
  }

  /** Connects the service to the cache's table, which says how many nodes the cache needs. */
  public void useCacheTable(Supplier<OwnershipTable> table) {
    cacheTable = table;
  }

  /** Connects the service to the key-value store, in which members publish their client URLs. */
  public void useClientUrls(LongFunction<List<String>> byMemberId) {
    listings.useClientUrls(byMemberId);
  }

  @Override
  public void list(ListMembersRequest request, StreamObserver<MemberListing> observer) {
    CompletableFuture<?> current =
        request.getLinearizable() ? membership.read() : completedFuture(null);
    reply(observer, current.thenCompose(_ -> listings.withProgress(request.getIncludeRemoved())));
  }

  @Override
  public void add(AddMemberRequest request, StreamObserver<MemberChange> observer) {
    change(
        observer,
        list -> {
          if (request.getName().isEmpty()) {
            throw invalid("the new member has no name; give it the name of its --name flag");
          }
          NewMember named =
              NewMember.of(
                  request.getName(),
                  listings.addresses(list, request.getPeerAddressesList()).toArray(String[]::new));
          NewMember member = request.getLearner() ? named.asLearner() : named;
          if (request.getReplaces().isEmpty()) {
            if (request.getLost()) {
              throw invalid("--lost applies only to a replaced member; name that member");
            }
            return membership.add(member).thenApply(ClusterMember::id);
          }
          ClusterMember old = find(list, request.getReplaces());
          return losing(
              request.getLost() ? List.of(old) : List.of(),
              () -> membership.replace(old.id(), member).thenApply(ClusterMember::id));
        });
  }

  @Override
  public void promote(PromoteMemberRequest request, StreamObserver<MemberChange> observer) {
    change(
        observer,
        list -> {
          ClusterMember member = find(list, request.getMember());
          NodeId id = member.id();
          // For any other state, the member list must reject the request.
          boolean isLearner = member.state() == State.LEARNER;
          return recorded(membership.promote(id), next -> isLearner && next.voters().contains(id))
              .thenApply(_ -> id);
        });
  }

  @Override
  public void remove(RemoveMemberRequest request, StreamObserver<MemberChange> observer) {
    change(
        observer,
        list -> {
          List<ClusterMember> members =
              Stream.of(request.getMember().split(",", -1))
                  .map(name -> findUnique(list, name))
                  .toList();
          Set<NodeId> ids = members.stream().map(ClusterMember::id).collect(Collectors.toSet());
          Predicate<MemberList> areLeaving =
              next -> next.active().stream().noneMatch(member -> ids.contains(member.id()));
          return losing(
              request.getLost() ? cacheOwners(list, members) : List.of(),
              () ->
                  requireCacheMinimum(list, request.getLost() ? List.of() : members)
                      .thenCompose(_ -> recorded(membership.remove(ids), areLeaving))
                      .thenApply(_ -> members.getFirst().id()));
        },
        change ->
            change.toBuilder()
                .setWarning(cacheNodesWithout(membership.list(), List.of()).warning())
                .build());
  }

  /** Counts the cache nodes, except these members and those that the list shows as leaving. */
  private NodeCount cacheNodesWithout(MemberList list, List<ClusterMember> members) {
    List<ClusterMember> leaving =
        list.members().stream().filter(each -> !each.isActive() || members.contains(each)).toList();
    return NodeCount.without(
        cacheTable.get(),
        cacheOwners(list, leaving).stream().map(ClusterMember::name).collect(Collectors.toSet()));
  }

  /**
   * Rejects a removal that would make the cache reject writes. A member that is down can always be
   * removed, because it acknowledges no writes anyway.
   */
  private CompletableFuture<Void> requireCacheMinimum(
      MemberList list, List<ClusterMember> members) {
    NodeCount remaining = cacheNodesWithout(list, members);
    if (members.isEmpty() || !remaining.isBelowMinimum()) {
      return completedFuture(null);
    }
    int before = cacheNodesWithout(list, List.of()).nodes();
    return membership
        .status()
        .thenAccept(statuses -> {
          for (ClusterMember member : members) {
            if (cacheNodesWithout(list, List.of(member)).nodes() < before
                && statuses.stream()
                    .anyMatch(each -> each.reachable() && each.member().id().equals(member.id()))) {
              throw new MembershipException(Reason.NO_QUORUM, remaining.rejection(member.label()));
            }
          }
        });
  }

  @Override
  public void update(UpdateMemberRequest request, StreamObserver<MemberChange> observer) {
    change(
        observer,
        list -> {
          NodeId id = find(list, request.getMember()).id();
          return membership
              .update(id, listings.addresses(list, request.getPeerAddressesList()))
              .thenApply(_ -> id);
        });
  }

  /**
   * Finds a member by name or ID. An active member takes precedence over a leaving member with the
   * same name.
   */
  private static ClusterMember find(MemberList list, String nameOrId) {
    List<ClusterMember> present =
        list.members().stream().filter(member -> member.state() != State.REMOVED).toList();
    return Stream.concat(
            namesakes(list, nameOrId).reversed().stream(),
            present.stream()
                .filter(member -> Long.toHexString(member.id().value()).equalsIgnoreCase(nameOrId)))
        .findFirst()
        .orElseThrow(() ->
            new MembershipException(
                Reason.NOT_FOUND,
                "no member has the name or ID '%s'; the members are %s"
                    .formatted(
                        nameOrId,
                        present.stream()
                            .map(ClusterMember::label)
                            .collect(Collectors.joining(", ")))));
  }

  /** Like {@link #find}, but rejects a name that a leaving member and its successor both have. */
  private static ClusterMember findUnique(MemberList list, String nameOrId) {
    List<ClusterMember> namesakes = namesakes(list, nameOrId);
    if (namesakes.size() > 1) {
      throw invalid(
          "several members are named %s; specify an ID instead: %s"
              .formatted(
                  nameOrId,
                  namesakes.stream()
                      .map(member ->
                          Long.toHexString(member.id().value())
                              + (member.isActive() ? " (new)" : " (leaving)"))
                      .collect(Collectors.joining(" or "))));
    }
    return find(list, nameOrId);
  }

  /** Returns the members with this name that have not been removed, oldest first. */
  private static List<ClusterMember> namesakes(MemberList list, String name) {
    return list.members().stream()
        .filter(member -> member.state() != State.REMOVED)
        .filter(member -> !name.isEmpty() && member.name().equals(name))
        .toList();
  }

  /**
   * Returns the members that can hold cache data. The cache knows its nodes by name, and a name
   * belongs to its oldest member until that member has been removed.
   */
  private static List<ClusterMember> cacheOwners(MemberList list, List<ClusterMember> members) {
    return members.stream()
        .filter(member -> namesakes(list, member.name()).indexOf(member) == 0)
        .toList();
  }

  private static MembershipException invalid(String message) {
    return new MembershipException(Reason.INVALID, message);
  }

  /**
   * Completes as soon as the list shows the change, and then stops waiting for the groups to
   * follow.
   */
  private CompletableFuture<?> recorded(
      CompletableFuture<MemberList> change, Predicate<MemberList> isRecorded) {
    CompletableFuture<MemberList> listed = membership.await(isRecorded);
    return CompletableFuture.anyOf(change, listed)
        .whenComplete((result, failure) -> {
          change.cancel(false);
          listed.cancel(false);
        });
  }

  /**
   * Runs a change, and declares the cache data of the {@code lost} members lost once the change has
   * been accepted. A member that still responds can hand its data over, so it is never declared
   * lost.
   */
  private CompletableFuture<NodeId> losing(
      List<ClusterMember> lost, Supplier<CompletableFuture<NodeId>> change) {
    if (lost.isEmpty()) {
      return change.get();
    }
    Set<NodeId> ids = lost.stream().map(ClusterMember::id).collect(Collectors.toSet());
    return membership
        .status()
        .thenCompose(statuses -> {
          for (MemberStatus status : statuses) {
            if (status.reachable() && ids.contains(status.member().id())) {
              throw new MembershipException(
                  Reason.NO_QUORUM,
                  status.member().label()
                      + " is running, so its cache data need not be lost; omit --lost, or stop the"
                      + " node first");
            }
          }
          return change.get();
        })
        .thenCompose(id -> declareLost(lost).thenApply(_ -> id));
  }

  private CompletableFuture<Void> declareLost(List<ClusterMember> lost) {
    var action = declareLost;
    if (action == null) {
      return completedFuture(null); // Without a cache cluster, no member holds data of its own.
    }
    return CompletableFuture.allOf(
            lost.stream()
                .map(member -> action.apply(member.name()))
                .toArray(CompletableFuture[]::new))
        .exceptionally(failure -> {
          throw new MembershipException(
              Reason.OUTCOME_UNKNOWN,
              "the change is recorded, but the cache did not confirm the loss ("
                  + cause(failure).getMessage()
                  + "); run trimaran member remove --lost");
        });
  }

  private void change(
      StreamObserver<MemberChange> observer,
      Function<MemberList, CompletableFuture<NodeId>> request) {
    change(observer, request, UnaryOperator.identity());
  }

  private void change(
      StreamObserver<MemberChange> observer,
      Function<MemberList, CompletableFuture<NodeId>> request,
      UnaryOperator<MemberChange> completeReply) {
    Executor asCaller = Context.current().fixedContextExecutor(Runnable::run);
    reply(
        observer,
        ListReads.beforeChange(membership)
            .thenComposeAsync(list -> MemberAccess.confirm().thenApply(_ -> list), asCaller)
            .thenCompose(request)
            .thenApply(listings::afterChange)
            .thenApply(completeReply));
  }

  private static <R> void reply(StreamObserver<R> observer, CompletableFuture<R> outcome) {
    var _ =
        outcome.whenComplete((result, failure) -> {
          if (failure == null) {
            observer.onNext(result);
            observer.onCompleted();
          } else {
            observer.onError(status(cause(failure)).asRuntimeException());
          }
        });
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  private static Status status(Throwable failure) {
    if (failure instanceof StatusRuntimeException denied) {
      return denied.getStatus();
    }
    if (!(failure instanceof MembershipException rejected)) {
      return Status.UNAVAILABLE.withDescription(String.valueOf(failure.getMessage()));
    }
    Status status =
        switch (rejected.reason()) {
          case NOT_FOUND -> Status.NOT_FOUND;
          case INVALID -> Status.INVALID_ARGUMENT;
          case DUPLICATE_ID, DUPLICATE_NAME, DUPLICATE_ADDRESS -> Status.ALREADY_EXISTS;
          case TOO_MANY_MEMBERS,
              NOT_LEARNER,
              NOT_CAUGHT_UP,
              NO_QUORUM,
              UPGRADE_PENDING,
              UNAVAILABLE ->
              Status.FAILED_PRECONDITION;
          case OUTCOME_UNKNOWN -> Status.UNAVAILABLE;
        };
    return status.withDescription(rejected.getMessage());
  }
}
