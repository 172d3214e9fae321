package dev.trimaran.raft.node.requests;

/** Why a request failed. Applications see the {@code RaftException.Reason} with the same name. */
public enum Failure {
  NO_LEADER,
  OVERLOADED,
  DISK_FULL,
  TIMEOUT,
  TRANSFER,
  STOPPED
}
