package dev.trimaran.raft.kv.api.errors;

import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.wal.WalConfig;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** Converts errors to gRPC statuses, with the exact messages that etcd clients match. */
public final class Statuses {

  private static final Map<KvError, StatusRuntimeException> EXCEPTIONS =
      new EnumMap<>(KvError.class);

  static {
    for (KvError error : KvError.values()) {
      EXCEPTIONS.put(error, new Stackless(asStatus(error)));
    }
  }

  /** Unlike an exceeded quota, a full disk concerns only this node, and compaction cannot help. */
  private static final StatusRuntimeException DISK_FULL =
      new Stackless(
          nodeUnavailable(
              "the disk of this node is nearly full, so it also rejects deletions; use another node, or"
                  + " enlarge the disk or remove other files until "
                  + (WalConfig.DEFAULT.lowWaterBytes() >> 20)
                  + " MiB plus the size of the store, for its next snapshot, are free"));

  /** Clients do not repeat a request after the code UNKNOWN. */
  public static final StatusRuntimeException RESPONSE_DISCARDED =
      new Stackless(
          Status.UNKNOWN.withDescription(
              "trimaran: the request was applied, but the node has no memory for its response; do not"
                  + " repeat it, and request fewer keys or previous values in a write, or give the"
                  + " node a larger heap"));

  private Statuses() {}

  /**
   * Returns the status for a request that was not executed and that another node may serve. The
   * prefix is part of the protocol, like etcd's fixed messages: it allows a client to retry a
   * write.
   */
  public static Status nodeUnavailable(String reason) {
    return Status.UNAVAILABLE.withDescription("trimaran: node unavailable: " + reason);
  }

  public static Status asStatus(KvError error) {
    return Status.fromCodeValue(error.code().number()).withDescription(error.text());
  }

  /**
   * Returns the shared exception for an error. The exception has no stack trace, because these
   * errors are ordinary responses and not bugs.
   */
  public static StatusRuntimeException of(KvError error) {
    StatusRuntimeException exception = EXCEPTIONS.get(error);
    return exception == null ? new Stackless(asStatus(error)) : exception;
  }

  /** Returns whether a call within this node failed with the given error. */
  @SuppressWarnings("ReferenceEquality") // each error has one shared exception
  public static boolean is(StatusRuntimeException failure, KvError error) {
    return failure == EXCEPTIONS.get(error);
  }

  /** Converts the exception of a failed future to a gRPC status exception. */
  public static StatusRuntimeException of(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return switch (cause) {
      case RaftException raft -> ofRaft(raft);
      case StatusRuntimeException status -> status;
      default ->
          new Stackless(Status.INTERNAL.withDescription("trimaran: " + cause).withCause(cause));
    };
  }

  /**
   * Maps a Raft failure to an etcd error. A request that gave up waiting for a leader is mapped to
   * etcd's timeout error, not to "no leader". Only lease requests and clients that set etcd's
   * require-leader option receive "no leader", and those errors are created elsewhere.
   */
  private static StatusRuntimeException ofRaft(RaftException failure) {
    return switch (failure.reason()) {
      case OVERLOADED -> of(KvError.TOO_MANY_REQUESTS);
      case DISK_FULL -> DISK_FULL;
      case TIMEOUT, NO_LEADER -> of(KvError.TIMEOUT);
      case TRANSFER -> of(KvError.LEADER_CHANGED);
      case STOPPED -> of(KvError.STOPPED);
      case TOO_LARGE -> of(KvError.REQUEST_TOO_LARGE);
    };
  }

  private static final class Stackless extends StatusRuntimeException {

    private static final long serialVersionUID = 1L;

    Stackless(Status status) {
      super(status);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }
}
