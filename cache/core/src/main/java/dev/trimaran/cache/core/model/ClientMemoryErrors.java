package dev.trimaran.cache.core.model;

/** The errors for a shortage of the memory that clients share. */
public final class ClientMemoryErrors {

  private static final String LIMIT =
      " does not fit in the node's memory for cache_clients; retry later,"
          + " request less at a time, or give the node a larger heap";

  public static final CommandException REQUEST = new CommandException("OOM the request" + LIMIT);

  public static final CommandException REPLY = new CommandException("OOM the reply" + LIMIT);

  /** The code is not {@code OOM}, from which clients conclude that a command had no effect. */
  public static final CommandException REPLY_OF_WRITE =
      new CommandException(
          "ERR the command was executed, but its reply does not fit in the node's memory for"
              + " cache_clients; request less at a time, or give the node a larger heap");

  private static final String DISCARDED_NAME = "(DISCARDED REQUEST)";
  private static final Word DISCARDED = Word.of(DISCARDED_NAME);

  private ClientMemoryErrors() {}

  /**
   * Returns a substitute for a request that did not fit. The engine rejects it with {@link
   * #REQUEST}, so the error keeps its place among the replies, and aborts an open transaction.
   */
  public static Arguments discardedRequest() {
    return Arguments.of(DISCARDED_NAME);
  }

  public static boolean isDiscarded(Arguments request) {
    return request.is(0, DISCARDED);
  }

  public static CommandException ofReply(boolean hadEffect) {
    return hadEffect ? REPLY_OF_WRITE : REPLY;
  }
}
