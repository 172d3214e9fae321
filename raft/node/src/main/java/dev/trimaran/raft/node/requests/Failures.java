package dev.trimaran.raft.node.requests;

/** Creates the exception with which the future of a failed request completes. */
@FunctionalInterface
public interface Failures {
  RuntimeException of(Failure reason, String message);
}
