package dev.trimaran.events.node.api.group;

import com.google.protobuf.Message;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.CreateResp;
import dev.trimaran.events.client.persistent.DeleteReq;
import dev.trimaran.events.client.persistent.DeleteResp;
import dev.trimaran.events.client.persistent.GetInfoReq;
import dev.trimaran.events.client.persistent.GetInfoResp;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.ListResp;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.persistent.ReplayParkedReq;
import dev.trimaran.events.client.persistent.ReplayParkedResp;
import dev.trimaran.events.client.persistent.TruncateParkedReq;
import dev.trimaran.events.client.persistent.TruncateParkedResp;
import dev.trimaran.events.client.persistent.UpdateReq;
import dev.trimaran.events.client.persistent.UpdateResp;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.api.call.CallHeaders;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.ProposedMessages;
import dev.trimaran.events.node.api.read.Expressions;
import dev.trimaran.events.node.api.read.ReadableStreams;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.group.GroupConsumer;
import dev.trimaran.events.node.group.GroupDefinition;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.GroupInfo;
import dev.trimaran.events.node.group.GroupKey;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.Caller;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The persistent subscriptions service. Only the leader serves its calls. */
public final class GroupsService
    extends PersistentSubscriptionsGrpc.PersistentSubscriptionsImplBase {

  /** An update is parsed a second time, and a short prefix becomes an object. */
  private static final long REQUEST_COPIES = 24;

  private final EventServices services;
  private final PersistentGroups groups;

  public GroupsService(EventServices services, PersistentGroups groups) {
    this.services = services;
    this.groups = groups;
  }

  /** The operation that a call performs. It runs on its own thread. */
  private interface Work<R> {
    R run()
        throws GroupException,
            IOException,
            InterruptedException,
            ExecutionException,
            TimeoutException;
  }

  private <R extends Message> void respond(
      Message request, StreamObserver<R> observer, Work<R> work) {
    respond(request, observer, () -> 0, work);
  }

  private <R extends Message> void respond(
      Message request, StreamObserver<R> observer, LongSupplier resultBytes, Work<R> work) {
    CallMemory memory = services.memory();
    long bytes = REQUEST_COPIES * request.getSerializedSize();
    boolean deletes = request instanceof DeleteReq || request instanceof TruncateParkedReq;
    Replies.inBackground(
        () -> deletes ? memory.deletion(bytes) : memory.task(bytes),
        observer::onError,
        () -> {
          R result;
          try (Claim claim = memory.pages().newClaim()) {
            claim.await(resultBytes.getAsLong(), Context.current()::isCancelled);
            result = work.run();
            memory.awaitReply(result.getSerializedSize());
          } catch (GroupException e) {
            observer.onError(Failures.of(e, services.cluster().leader()));
            return;
          } catch (ExecutionException e) {
            observer.onError(Failures.of(e.getCause() == null ? e : e.getCause()));
            return;
          } catch (TimeoutException e) {
            observer.onError(
                Failures.notReady(
                    "the group did not respond in time, possibly because the leader changed; try"
                        + " again"));
            return;
          } catch (InterruptedException | IOException | RuntimeException e) {
            observer.onError(Failures.of(e));
            return;
          }
          observer.onNext(result);
          observer.onCompleted();
        });
  }

  @Override
  public void create(CreateReq request, StreamObserver<CreateResp> observer) {
    respond(
        request,
        observer,
        () -> {
          groups.create(definition(request.getOptions()));
          return CreateResp.getDefaultInstance();
        });
  }

  @Override
  public void update(UpdateReq request, StreamObserver<UpdateResp> observer) {
    respond(
        request,
        observer,
        () -> {
          CreateReq.Options options = GroupOptions.asCreation(request.getOptions());
          groups.update(definition(options));
          return UpdateResp.getDefaultInstance();
        });
  }

  /**
   * Extracts the group definition from a request, and checks that the group's source stream and
   * start position are valid in this store.
   */
  private GroupDefinition definition(CreateReq.Options options) throws GroupException {
    // Until the groups are ready, this node may not know the true end of the log.
    groups.awaitReady();
    var filter = options.getAll().getFilter();
    var expression = filter.hasEventType() ? filter.getEventType() : filter.getStreamIdentifier();
    GroupDefinition definition;
    try (Claim _ = services.memory().task(Expressions.heapBytes(expression.getRegex()))) {
      definition = GroupOptions.definition(options, services.limits(), this::end);
    }
    var streams = new ReadableStreams(services);
    long start = definition.settings().start();
    if (definition.key().readsAll()) {
      streams.checkPosition(start, 1);
    } else {
      streams.checkSubscribable(definition.key().stream(), start - 1);
    }
    return definition;
  }

  /** Responds to a query about groups, after confirming that this node is still the leader. */
  private <R extends Message> void report(
      Message request, StreamObserver<R> observer, Predicate<GroupKey> selection, Work<R> work) {
    respond(
        request,
        observer,
        () -> groups.infoBytes(selection),
        () -> {
          try {
            if (services.cluster().isLeader()) {
              // A deposed leader would not know about groups that its successor created.
              wait(services.barrier().reached());
            }
            return work.run();
          } catch (GroupException e) {
            String reason = String.valueOf(e.getMessage());
            throw switch (e.reason()) {
              case NOT_LEADER -> Failures.groupsUnknown(reason, services.cluster().leader());
              case NOT_READY -> Failures.groupsUnknown(reason, null);
              case DOES_NOT_EXIST, EXISTS, FULL, FAILED -> Failures.of(e, null);
            };
          } catch (ExecutionException | TimeoutException e) {
            throw Failures.groupsUnknown(
                "this node cannot confirm the state of the groups: " + e, null);
          }
        });
  }

  private static long stopAt(boolean limited, long revision) {
    if (limited && revision < 0) {
      throw Failures.invalid("stop_at is " + revision + "; it must be 0 or more, or no_limit");
    }
    return limited ? revision : Long.MAX_VALUE;
  }

  private GroupKey key(boolean all, StreamIdentifier stream, String group) {
    return all ? GroupOptions.all(group) : GroupOptions.key(stream, group, services.limits());
  }

  private long end(GroupKey key) {
    try {
      return groups.end(key);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void delete(DeleteReq request, StreamObserver<DeleteResp> observer) {
    DeleteReq.Options options = request.getOptions();
    respond(
        request,
        observer,
        () -> {
          groups.delete(
              key(options.hasAll(), options.getStreamIdentifier(), options.getGroupName()));
          return DeleteResp.getDefaultInstance();
        });
  }

  @Override
  public StreamObserver<ReadReq> read(StreamObserver<ReadResp> observer) {
    var identity =
        new GroupConsumer.Identity(
            CallHeaders.remoteAddress(), Caller.NAME.get(), CallHeaders.connection());
    return new GroupCall(services, groups, (ServerCallStreamObserver<ReadResp>) observer, identity);
  }

  @Override
  public void getInfo(GetInfoReq request, StreamObserver<GetInfoResp> observer) {
    GetInfoReq.Options options = request.getOptions();
    report(
        request,
        observer,
        group -> group.name().equals(options.getGroupName()),
        () -> {
          GroupKey key =
              key(options.hasAll(), options.getStreamIdentifier(), options.getGroupName());
          return GetInfoResp.newBuilder()
              .setSubscriptionInfo(GroupMessages.info(wait(groups.info(key))))
              .build();
        });
  }

  private <T> T wait(CompletableFuture<T> future)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.get(services.config().writeTimeout().toMillis() / 2, TimeUnit.MILLISECONDS);
  }

  @Override
  public void replayParked(ReplayParkedReq request, StreamObserver<ReplayParkedResp> observer) {
    ReplayParkedReq.Options options = request.getOptions();
    respond(
        request,
        observer,
        () -> {
          GroupKey key =
              key(options.hasAll(), options.getStreamIdentifier(), options.getGroupName());
          wait(groups.replayParked(key, stopAt(options.hasStopAt(), options.getStopAt())));
          return ReplayParkedResp.getDefaultInstance();
        });
  }

  @Override
  public void truncateParked(
      TruncateParkedReq request, StreamObserver<TruncateParkedResp> observer) {
    TruncateParkedReq.Options options = request.getOptions();
    respond(
        request,
        observer,
        () -> {
          GroupKey key =
              key(options.hasAll(), options.getStreamIdentifier(), options.getGroupName());
          wait(groups.truncateParked(key, stopAt(options.hasStopAt(), options.getStopAt())));
          return TruncateParkedResp.getDefaultInstance();
        });
  }

  @Override
  public void list(ListReq request, StreamObserver<ListResp> observer) {
    ListReq.Options options = request.getOptions();
    report(
        request,
        observer,
        group -> true,
        () -> {
          var response = ListResp.newBuilder();
          String stream = stream(options);
          List<CompletableFuture<GroupInfo>> infos = groups.list(stream);
          if (stream != null && infos.isEmpty()) {
            throw new GroupException(
                GroupException.Reason.DOES_NOT_EXIST,
                new GroupKey(stream, ""),
                "there is no group on " + stream);
          }
          for (CompletableFuture<GroupInfo> info : infos) {
            response.addSubscriptions(GroupMessages.info(wait(info)));
          }
          return response.build();
        });
  }

  private @Nullable String stream(ListReq.Options options) {
    if (!options.hasListForStream()) {
      return null;
    }
    ListReq.StreamOption option = options.getListForStream();
    return option.hasAll()
        ? StreamNames.ALL
        : ProposedMessages.name(option.getStream(), services.limits());
  }

  @Override
  public void restartSubsystem(Empty request, StreamObserver<Empty> observer) {
    respond(
        request,
        observer,
        () -> {
          groups.restart();
          return Empty.getDefaultInstance();
        });
  }
}
