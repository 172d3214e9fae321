package dev.trimaran.events.node.group;

/** Thrown when a request for a consumer group is rejected. */
public final class GroupException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The reason for the rejection. */
  public enum Reason {
    /** This node is not the leader. */
    NOT_LEADER,
    /** This node is the leader but has not loaded the groups yet. The client should retry. */
    NOT_READY,
    DOES_NOT_EXIST,
    EXISTS,
    /** The groups have used up their share of memory. */
    FULL,
    /** Any other failure, which the exception message describes. */
    FAILED
  }

  private final Reason reason;
  private final GroupKey key;

  public GroupException(Reason reason, GroupKey key, String message) {
    super(message, null, false, false);
    this.reason = reason;
    this.key = key;
  }

  public Reason reason() {
    return reason;
  }

  public GroupKey key() {
    return key;
  }
}
