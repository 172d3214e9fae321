package dev.trimaran.server.admission;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What admission has to know about the requests of a gRPC method.
 *
 * @param isEssential whether a small request may use the reserve that keeps a full node operable
 */
public record RequestType(MethodDescriptor<?, ?> method, int maxBytes, boolean isEssential) {

  /** The limit for requests that hold only a few names, which their errors may repeat. */
  static final int MAX_NAMES_BYTES = 64 << 10;

  private static final Set<String> ESSENTIAL_METHODS =
      Set.of(
          "etcdserverpb.Auth/Authenticate",
          "etcdserverpb.KV/Compact",
          "etcdserverpb.KV/DeleteRange",
          "etcdserverpb.Lease/LeaseKeepAlive",
          "etcdserverpb.Lease/LeaseRevoke",
          "etcdserverpb.Maintenance/Alarm",
          "etcdserverpb.Maintenance/Status",
          "event_store.client.gossip.Gossip/Read",
          "event_store.client.operations.Operations/StartScavenge",
          "event_store.client.persistent_subscriptions.PersistentSubscriptions/Delete",
          "event_store.client.streams.Streams/Delete",
          "event_store.client.streams.Streams/Tombstone",
          "grpc.health.v1.Health/Check",
          "trimaran.events.subjects.Subjects/Forget",
          "trimaran.events.v1.EventLog/DeleteStream",
          "trimaran.events.v1.EventLog/TruncateStream",
          "v3electionpb.Election/Resign",
          "v3lockpb.Lock/Unlock");

  /** Returns the types of all methods, by their full names. */
  public static Map<String, RequestType> of(List<ServerServiceDefinition> services, int maxBytes) {
    Map<String, RequestType> types = new HashMap<>();
    for (ServerServiceDefinition service : services) {
      for (MethodDescriptor<?, ?> method : service.getServiceDescriptor().getMethods()) {
        String name = method.getFullMethodName();
        boolean isOfMembers = name.startsWith("trimaran.members.");
        int limit =
            isOfMembers || name.startsWith("grpc.health.")
                ? Math.min(maxBytes, MAX_NAMES_BYTES)
                : maxBytes;
        types.put(
            name, new RequestType(method, limit, isOfMembers || ESSENTIAL_METHODS.contains(name)));
      }
    }
    return types;
  }

  /** Returns the status of a request that no service has seen. */
  public static Status notExecuted(String reason) {
    return Status.RESOURCE_EXHAUSTED.withDescription(
        "trimaran: the request was not executed: " + reason);
  }

  /** Returns the status that gRPC has for a message above the limit. */
  public static Status tooLarge(int maxBytes, int bytes) {
    return Status.RESOURCE_EXHAUSTED.withDescription(
        "gRPC message exceeds maximum size " + maxBytes + ": " + bytes);
  }

  boolean isTransaction() {
    return method.getFullMethodName().equals("etcdserverpb.KV/Txn");
  }

  /** Returns whether a call can stay open for as long as its client or another client likes. */
  boolean isLasting() {
    return !method.getType().serverSendsOneMessage()
        || method.getFullMethodName().equals("v3lockpb.Lock/Lock")
        || method.getFullMethodName().equals("v3electionpb.Election/Campaign");
  }

  public boolean isBidirectional() {
    return method.getType() == MethodDescriptor.MethodType.BIDI_STREAMING;
  }

  /**
   * Returns the status of a call that lacks memory. Earlier requests of a bidirectional stream may
   * have been executed, and its client should open a new stream. Clients of the event store take
   * {@code RESOURCE_EXHAUSTED} for a permanent error, and KurrentDB's Java client ends all its
   * calls if a single response is {@code UNAVAILABLE}.
   */
  public Status rejection(String reason) {
    if (isOfEventStore()) {
      boolean isAborted = !isLasting() && !method.getFullMethodName().startsWith("trimaran.");
      return (isAborted ? Status.ABORTED : Status.UNAVAILABLE)
          .withDescription("Server Is Too Busy: " + reason);
    }
    return isBidirectional()
        ? Status.UNAVAILABLE.withDescription("trimaran: the stream was closed: " + reason)
        : notExecuted(reason);
  }

  /** Returns whether a rejection carries the event store's trailer for a write without effect. */
  boolean reportsNothingWritten() {
    return isOfEventStore() && method.getType().clientSendsOneMessage();
  }

  private boolean isOfEventStore() {
    return Stream.of("event_store.", "kurrentdb.", "trimaran.events.")
        .anyMatch(method.getFullMethodName()::startsWith);
  }

  Descriptor descriptor() {
    return method.getRequestMarshaller() instanceof MethodDescriptor.PrototypeMarshaller<?> typed
            && typed.getMessagePrototype() instanceof Message prototype
        ? prototype.getDescriptorForType()
        : Empty.getDescriptor();
  }
}
