package dev.trimaran.cache.core.commands.script;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;

/** The cache operations available to a running script. */
public interface ScriptHost {

  /**
   * Runs a request and returns its reply, which may be an error. The returned buffer is valid until
   * the next call.
   */
  Reply call(Arguments request);

  /** Selects the protocol for the replies of {@link #call}. The default is RESP2. */
  void resp3(boolean on);

  boolean resp3();

  /**
   * Returns whether the client's user may send the request.
   *
   * @throws dev.trimaran.cache.core.model.CommandException if the command does not exist
   */
  boolean permits(Arguments request);

  /**
   * Returns true if the script may continue, and false once it has been killed. The interpreter
   * calls this method about once per millisecond. If the script has run longer than {@code
   * busy-reply-threshold}, the call also processes requests from other clients.
   */
  boolean mayContinue();
}
