package dev.trimaran.events.node.api;

import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.DeleteResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.events.client.streams.TombstoneResp;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.node.api.append.AppendCall;
import dev.trimaran.events.node.api.append.BatchAppendCall;
import dev.trimaran.events.node.api.append.Deletes;
import dev.trimaran.events.node.api.call.CallHeaders;
import dev.trimaran.events.node.api.call.DiscardingObserver;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.protocol.ProposedMessages;
import dev.trimaran.events.node.api.protocol.Revisions;
import dev.trimaran.events.node.api.read.ReadCall;
import dev.trimaran.events.node.api.read.ReadOptions;
import dev.trimaran.events.node.api.read.ReadThreads;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.budget.Claim;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;

/** KurrentDB's Streams service, through which clients append, read, subscribe and delete. */
final class StreamsService extends StreamsGrpc.StreamsImplBase {

  private final EventServices services;
  private final Deletes deletes;
  private final ReadThreads reads;

  StreamsService(EventServices services) {
    this.services = services;
    this.reads = new ReadThreads(services.callers(), services.clock());
    this.deletes = new Deletes(services);
  }

  /**
   * Fails the call if the call requires the leader and this node is not the leader.
   *
   * @return true if the call was rejected
   */
  private boolean rejectIfNotLeader(StreamObserver<?> observer) {
    if (!CallHeaders.isLeaderRequired() || services.cluster().isLeader()) {
      return false;
    }
    observer.onError(Failures.notLeader(services.cluster().leader()));
    return true;
  }

  @Override
  public StreamObserver<AppendReq> append(StreamObserver<AppendResp> observer) {
    return rejectIfNotLeader(observer)
        ? new DiscardingObserver<>()
        : new AppendCall(services, observer);
  }

  @Override
  public StreamObserver<BatchAppendReq> batchAppend(StreamObserver<BatchAppendResp> observer) {
    if (rejectIfNotLeader(observer)) {
      return new DiscardingObserver<>();
    }
    var call =
        new BatchAppendCall(
            services,
            (ServerCallStreamObserver<BatchAppendResp>) observer,
            CallHeaders.isLeaderRequired());
    call.requestMore();
    return call;
  }

  /**
   * Returns the service definition. The generated {@code Read} method is replaced by a version that
   * can pass many responses to gRPC at once (see {@link PackedMessages}).
   */
  ServerServiceDefinition definition() {
    ServerServiceDefinition generated = bindService();
    MethodDescriptor<ReadReq, ?> original = StreamsGrpc.getReadMethod();
    MethodDescriptor<ReadReq, PackedMessages> packing =
        original.toBuilder(original.getRequestMarshaller(), PackedMessages.MARSHALLER).build();
    List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
    for (ServerMethodDefinition<?, ?> method : generated.getMethods()) {
      boolean reads =
          method.getMethodDescriptor().getFullMethodName().equals(packing.getFullMethodName());
      methods.add(
          reads
              ? ServerMethodDefinition.create(
                  packing, ServerCalls.asyncServerStreamingCall(this::readPacked))
              : method);
    }
    var service = ServiceDescriptor.newBuilder(generated.getServiceDescriptor().getName());
    service.setSchemaDescriptor(generated.getServiceDescriptor().getSchemaDescriptor());
    methods.forEach(method -> service.addMethod(method.getMethodDescriptor()));
    var definition = ServerServiceDefinition.builder(service.build());
    methods.forEach(definition::addMethod);
    return definition.build();
  }

  private void readPacked(ReadReq request, StreamObserver<PackedMessages> observer) {
    if (CallHeaders.isLeaderRequired() && !services.cluster().isLeader()) {
      observer.onError(
          request.getOptions().hasSubscription()
              ? ReadCall.leaderChanged()
              : Failures.notLeader(services.cluster().leader()));
      return;
    }
    var out = new MeteredSender<>(observer, services.memory());
    boolean linearizable = CallHeaders.isLeaderRequired();
    Claim own = null;
    try {
      long bytes = ReadOptions.heapBytes(request);
      own =
          request.getOptions().hasSubscription() || bytes > CallMemory.TINY_BYTES
              ? services.memory().subscriber(bytes)
              : services.memory().task(bytes);
      ReadOptions options = ReadOptions.of(request, services.limits());
      // The read runs in the call's gRPC context, so it sees the call's headers and permissions.
      var call = new ReadCall(services, options, out, linearizable, own);
      if (options.subscription()) {
        reads.subscribe(call);
      } else {
        reads.serve(call);
      }
    } catch (RuntimeException e) {
      if (own != null) {
        own.close();
      }
      out.fail(e);
    }
  }

  @Override
  public void delete(DeleteReq request, StreamObserver<DeleteResp> observer) {
    if (rejectIfNotLeader(observer)) {
      return;
    }
    DeleteReq.Options options = request.getOptions();
    try {
      String stream = ProposedMessages.stream(options.getStreamIdentifier(), services.limits());
      ExpectedRevision expected =
          Revisions.expected(
              options.getExpectedStreamRevisionCase().getNumber(), options.getRevision());
      deletes.softDelete(
          stream,
          expected,
          observer,
          position ->
              DeleteResp.newBuilder()
                  .setPosition(
                      DeleteResp.Position.newBuilder()
                          .setCommitPosition(Positions.toClient(position))
                          .setPreparePosition(Positions.toClient(position)))
                  .build());
    } catch (StatusRuntimeException e) {
      observer.onError(e);
    }
  }

  @Override
  public void tombstone(TombstoneReq request, StreamObserver<TombstoneResp> observer) {
    if (rejectIfNotLeader(observer)) {
      return;
    }
    TombstoneReq.Options options = request.getOptions();
    try {
      String stream = ProposedMessages.stream(options.getStreamIdentifier(), services.limits());
      ExpectedRevision expected =
          Revisions.expected(
              options.getExpectedStreamRevisionCase().getNumber(), options.getRevision());
      deletes.tombstone(
          stream,
          expected,
          observer,
          position ->
              TombstoneResp.newBuilder()
                  .setPosition(
                      TombstoneResp.Position.newBuilder()
                          .setCommitPosition(Positions.toClient(position))
                          .setPreparePosition(Positions.toClient(position)))
                  .build());
    } catch (StatusRuntimeException | IllegalArgumentException e) {
      observer.onError(Failures.of(e));
    }
  }
}
