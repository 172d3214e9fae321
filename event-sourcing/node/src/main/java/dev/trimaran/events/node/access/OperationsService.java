package dev.trimaran.events.node.access;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.ScavengeResp;
import dev.trimaran.events.client.operations.SetNodePriorityReq;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.events.client.operations.StopScavengeReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.cluster.MemberDiscovery;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.raft.node.RaftNode;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** KurrentDB's Operations service. Unsupported operations return UNIMPLEMENTED. */
final class OperationsService extends OperationsGrpc.OperationsImplBase {

  private final RaftNode raft;
  private final MemberDiscovery cluster;
  private final PersistentGroups groups;
  private final CallMemory memory;
  private final @Nullable Scavenging scavenging;

  /**
   * Creates the service.
   *
   * @param scavenging starts and stops the cleanup of deleted events; null if the node does not
   *     support that cleanup
   */
  OperationsService(
      RaftNode raft,
      MemberDiscovery cluster,
      PersistentGroups groups,
      @Nullable Scavenging scavenging,
      CallMemory memory) {
    this.memory = memory;
    this.raft = raft;
    this.cluster = cluster;
    this.groups = groups;
    this.scavenging = scavenging;
  }

  @Override
  public void startScavenge(StartScavengeReq request, StreamObserver<ScavengeResp> observer) {
    Scavenging control = scavenging;
    if (control == null) {
      unimplemented(observer, "this node does not support scavenging");
      return;
    }
    Replies.inBackground(
        () -> memory.deletion(2L * request.getSerializedSize()),
        observer::onError,
        () -> {
          try {
            Scavenging.Run run = control.start();
            observer.onNext(
                ScavengeResp.newBuilder()
                    .setScavengeId(run.id())
                    .setScavengeResult(
                        run.started()
                            ? ScavengeResp.ScavengeResult.Started
                            : ScavengeResp.ScavengeResult.InProgress)
                    .build());
            observer.onCompleted();
          } catch (RuntimeException e) {
            observer.onError(Failures.of(e));
          }
        });
  }

  @Override
  public void stopScavenge(StopScavengeReq request, StreamObserver<ScavengeResp> observer) {
    String id = request.getOptions().getScavengeId();
    Replies.inBackground(
        () -> memory.deletion(2L * request.getSerializedSize()),
        observer::onError,
        () -> {
          try {
            if (scavenging == null || !scavenging.stop(id)) {
              observer.onError(Failures.scavengeNotFound(id));
              return;
            }
            observer.onNext(
                ScavengeResp.newBuilder()
                    .setScavengeId(id)
                    .setScavengeResult(ScavengeResp.ScavengeResult.Stopped)
                    .build());
            observer.onCompleted();
          } catch (RuntimeException e) {
            observer.onError(Failures.of(e));
          }
        });
  }

  /** Responds first and then shuts down, because the node cannot respond after the shutdown. */
  @Override
  public void shutdown(Empty request, StreamObserver<Empty> observer) {
    respondEmpty(observer);
    raft.shutdown();
  }

  /** Transfers leadership to the follower with the highest priority. */
  @Override
  public void resignNode(Empty request, StreamObserver<Empty> observer) {
    NodeId target =
        cluster.members().stream()
            .filter(member -> member.role() == ClusterView.Role.FOLLOWER)
            .filter(member -> !cluster.isReadOnlyReplica(member.id()))
            .filter(member -> !member.id().equals(raft.view().self()))
            .max(Comparator.comparingInt(ClusterView.Member::priority))
            .map(ClusterView.Member::id)
            .orElse(null);
    if (!cluster.isLeader()) {
      respondEmpty(observer);
    } else if (target == null) {
      observer.onError(
          Status.FAILED_PRECONDITION
              .withDescription("cannot resign: no follower is available to become leader")
              .asRuntimeException());
    } else {
      var _ =
          raft.transferLeadership(target)
              .whenComplete((result, failure) -> {
                if (failure == null) {
                  respondEmpty(observer);
                } else {
                  observer.onError(Failures.of(failure));
                }
              });
    }
  }

  /**
   * Sets this node's priority. A leader that resigns hands over to the follower with the highest
   * priority. Ordinary elections ignore the priority, because they must elect a node that has all
   * committed entries.
   */
  @Override
  public void setNodePriority(SetNodePriorityReq request, StreamObserver<Empty> observer) {
    cluster.setPriority(request.getPriority());
    respondEmpty(observer);
  }

  /** Does nothing: the index has no files that need merging. */
  @Override
  public void mergeIndexes(Empty request, StreamObserver<Empty> observer) {
    respondEmpty(observer);
  }

  @Override
  public void restartPersistentSubscriptions(Empty request, StreamObserver<Empty> observer) {
    Replies.inBackground(
        () -> memory.deletion(2L * request.getSerializedSize()),
        observer::onError,
        () -> {
          try {
            groups.restart();
            respondEmpty(observer);
          } catch (GroupException e) {
            observer.onError(Failures.of(e, cluster.leader()));
          } catch (RuntimeException e) {
            observer.onError(Failures.of(e));
          }
        });
  }

  private static void respondEmpty(StreamObserver<Empty> observer) {
    observer.onNext(Empty.getDefaultInstance());
    observer.onCompleted();
  }

  private static void unimplemented(StreamObserver<?> observer, String text) {
    observer.onError(Status.UNIMPLEMENTED.withDescription(text).asRuntimeException());
  }
}
