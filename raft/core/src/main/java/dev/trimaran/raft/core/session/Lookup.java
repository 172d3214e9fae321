package dev.trimaran.raft.core.session;

/** The result of looking up a command in the session table before it is applied. */
public sealed interface Lookup<R> {

  /** The command is new. The caller applies it and then calls {@link SessionTable#record}. */
  record Fresh<R>() implements Lookup<R> {}

  /** The command is a duplicate. {@code result} is the result from when it was first applied. */
  record Previous<R>(R result) implements Lookup<R> {}

  /**
   * The client is no longer waiting for the result of this command. The caller must neither apply
   * the command nor send a response.
   */
  record Stale<R>() implements Lookup<R> {}

  /**
   * The session already stores the maximum number of results that its client has not acknowledged.
   * The caller must reject the command.
   */
  record Full<R>() implements Lookup<R> {}
}
