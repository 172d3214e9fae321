package dev.trimaran.cache.core.script;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.reply.Reply;

/** What a running script can ask of the cache. */
public interface ScriptHost {

  /** Runs a request; returns its reply or its error, valid until the next call. */
  Reply call(Arguments request);

  /** Sets the protocol of those replies; RESP2 at first. */
  void resp3(boolean on);

  boolean resp3();

  /**
   * Whether the client's user may make a request.
   *
   * @throws dev.trimaran.cache.core.model.CommandException where there is no such command
   */
  boolean permits(Arguments request);

  /**
   * Whether the script may go on; false once it was killed. The interpreter asks about every
   * millisecond. A script that has run too long waits here while other clients get their answers.
   */
  boolean goesOn();
}
