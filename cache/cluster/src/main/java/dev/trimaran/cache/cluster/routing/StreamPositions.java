package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.stream.RelativeIds;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;

/**
 * The rules for {@code XREAD BLOCK ... $}, in which {@code $} means the ID that was last in the
 * stream when the request first ran. If a new primary evaluated {@code $} again, the reader would
 * silently skip the entries added in between.
 *
 * <ol>
 *   <li>The primary that first runs the request replaces each {@code $} with an ID, and reports the
 *       result to the node that holds the connection. That node sends only the result again.
 *   <li>The IDs count only after a quorum has the primary's writes up to that moment. Otherwise, an
 *       ID could belong to an entry that the failover loses, and the new primary could accept
 *       entries with lower IDs.
 *   <li>A request that may have run, and whose IDs are not known, ends with {@link #LOST}.
 *   <li>A resolved request is forwarded even on the cluster port. After {@code MOVED} or {@code
 *       CLUSTERDOWN}, a cluster client would send {@code $} again without telling the application.
 * </ol>
 */
final class StreamPositions {

  static final CommandException LOST =
      new CommandException(
          "UNBLOCKED the stream's primary failed or changed, and entries may have been added since"
              + " this XREAD began; read again from the last ID that you received instead of '$'");

  private StreamPositions() {}

  /** Returns whether a request is a blocking {@code XREAD} that contains {@code $}. */
  static boolean isRelative(CommandSpec spec, Arguments request) {
    return spec.is(Flag.BLOCKING) && RelativeIds.occurIn(spec, request);
  }
}
