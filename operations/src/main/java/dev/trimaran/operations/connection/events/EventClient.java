package dev.trimaran.operations.connection.events;

import com.google.protobuf.ByteString;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.transport.GrpcChannels;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.backup.ReadLogReq;
import dev.trimaran.events.client.backup.ReadLogResp;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.monitoring.MonitoringGrpc;
import dev.trimaran.events.client.monitoring.StatsReq;
import dev.trimaran.events.client.monitoring.StatsResp;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.ScavengeResp;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.events.client.operations.StopScavengeReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.events.client.subjects.ExportReq;
import dev.trimaran.events.client.subjects.ForgetReq;
import dev.trimaran.events.client.subjects.ImportResp;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.events.client.users.UsersGrpc;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The requests to one node of an event store. */
public final class EventClient {

  /** Idle time after which a keepalive ping is sent to the node. */
  private static final int KEEP_ALIVE_SECONDS = 20;

  private static final int STATS_INTERVAL_MILLIS = 250;

  private final Channel channel;
  private final Duration timeout;

  public EventClient(Channel channel, Duration timeout) {
    this.channel = channel;
    this.timeout = timeout;
  }

  /** Creates a channel. No connection is made until the first request. */
  public static ManagedChannel channel(String address, Credentials credentials) {
    return GrpcChannels.builder(address, credentials)
        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
        .build();
  }

  /** Returns the headers of every request. */
  public static Metadata headers(String clientName, Credentials credentials) {
    var headers = new Metadata();
    headers.put(key("connection-name"), clientName);
    if (credentials.hasLogin()) {
      headers.put(key("authorization"), credentials.basicAuthorization());
    }
    return headers;
  }

  /** Returns a stream's name in the form that requests use. */
  public static StreamIdentifier identifier(String stream) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(stream)).build();
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private StreamsGrpc.StreamsBlockingStub streams() {
    return StreamsGrpc.newBlockingStub(channel);
  }

  private StreamsGrpc.StreamsBlockingStub streamsWithDeadline() {
    return streams().withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Reads the events that the request selects. The read must finish within the request timeout. */
  public Iterator<ReadResp> read(ReadReq request) {
    return streamsWithDeadline().read(request);
  }

  /** Reads the events that the request selects, without a timeout. */
  public Iterator<ReadResp> readWithoutTimeout(ReadReq request) {
    return streams().read(request);
  }

  /**
   * Sends an append request. The first message holds the options, and each further message holds
   * one event.
   */
  public AppendResp append(List<AppendReq> messages) {
    var future = new CompletableFuture<AppendResp>();
    StreamObserver<AppendReq> call =
        StreamsGrpc.newStub(channel)
            .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
            .append(new FutureObserver<>(future));
    messages.forEach(call::onNext);
    call.onCompleted();
    return await(future);
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof StatusRuntimeException failure) {
        throw failure;
      }
      throw e;
    }
  }

  private record FutureObserver<T>(CompletableFuture<T> future) implements StreamObserver<T> {
    @Override
    public void onNext(T response) {
      future.complete(response);
    }

    @Override
    public void onError(Throwable failure) {
      future.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }

  public void delete(DeleteReq request) {
    var _ = streamsWithDeadline().delete(request);
  }

  public void tombstone(TombstoneReq request) {
    var _ = streamsWithDeadline().tombstone(request);
  }

  private OperationsGrpc.OperationsBlockingStub operations() {
    return OperationsGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  public ScavengeResp startScavenge() {
    return operations().startScavenge(StartScavengeReq.getDefaultInstance());
  }

  /**
   * Stops the scavenge (the removal of deleted events from disk) with the given ID, and returns the
   * ID.
   */
  public String stopScavenge(String id) {
    var options = StopScavengeReq.Options.newBuilder().setScavengeId(id);
    return operations()
        .stopScavenge(StopScavengeReq.newBuilder().setOptions(options).build())
        .getScavengeId();
  }

  /** Returns a continuous stream of the node's statistics. */
  public Iterator<StatsResp> stats() {
    return MonitoringGrpc.newBlockingStub(channel)
        .stats(StatsReq.newBuilder().setRefreshTimePeriodInMs(STATS_INTERVAL_MILLIS).build());
  }

  /**
   * Returns the gRPC stub for managing consumer groups (persistent subscriptions). Only the leader
   * serves these requests.
   */
  public PersistentSubscriptionsGrpc.PersistentSubscriptionsBlockingStub groups() {
    return PersistentSubscriptionsGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the gRPC stub for managing users. */
  public UsersGrpc.UsersBlockingStub users() {
    return UsersGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Deletes the encryption key of a data subject (a person whose data is encrypted), and returns
   * whether the key existed.
   */
  public boolean forget(String subject) {
    return SubjectsGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .forget(ForgetReq.newBuilder().setSubject(subject).build())
        .getForgotten();
  }

  /**
   * Exports the encryption keys of all data subjects. A subject whose data has been erased is
   * exported with an empty key.
   */
  public Iterator<SubjectKey> exportKeys() {
    return SubjectsGrpc.newBlockingStub(channel)
        .export(ExportReq.newBuilder().setForgotten(true).build());
  }

  /** Returns whether any data subject has an encryption key. */
  public boolean hasKeys() {
    try {
      return SubjectsGrpc.newBlockingStub(channel)
          .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
          .export(ExportReq.getDefaultInstance())
          .hasNext();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.FAILED_PRECONDITION
          && CallFailure.kind(e).isEmpty()) {
        return false; // The event store has no master key.
      }
      throw e;
    }
  }

  /** Imports encryption keys of data subjects. */
  public ImportResp importKeys(List<SubjectKey> keys) {
    var future = new CompletableFuture<ImportResp>();
    StreamObserver<SubjectKey> call =
        SubjectsGrpc.newStub(channel).import_(new FutureObserver<>(future));
    keys.forEach(call::onNext);
    call.onCompleted();
    return await(future);
  }

  /** Reads the event store's Raft log so that it can be backed up. The read has no timeout. */
  public Iterator<ReadLogResp> log(ReadLogReq request) {
    return BackupGrpc.newBlockingStub(channel).read(request);
  }
}
