package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.EngineAccess;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.Set;

/**
 * The commands that a node runs before it knows the cluster's users. They let a client connect and
 * an operator find out why the node is not ready. None of them reveals a key, changes anything
 * outside its connection, or starts a stream of messages.
 *
 * <p>The exception is {@code SHUTDOWN}, so that an operator can stop a node that cannot join. It
 * needs a local password, because the cluster may not accept anonymous connections.
 */
final class StartupCommands {

  private static final Set<String> ALLOWED =
      Set.of(
          ("ping echo quit reset select time info command command|docs command|count command|info"
                  + " client|id client|setname client|getname client|setinfo readonly readwrite"
                  + " ring ring|show ring|plan"
                  + " cluster|info cluster|nodes cluster|slots cluster|shards cluster|myid"
                  + " cluster|keyslot")
              .split(" "));

  private StartupCommands() {}

  /**
   * A password that this node does not know may be valid in the cluster, so the attempt waits. A
   * password that it knows is checked again by {@link EngineAccess#reauthenticate}.
   */
  static boolean allows(Session session, CommandSpec spec, Arguments request, EngineAccess access) {
    int last = request.count() - 1;
    return switch (spec.name()) {
      case "auth" ->
          access.hasPassword(last == 1 ? "default" : request.text(1), request.copy(last));
      case "hello" -> {
        for (int i = 2; i + 2 <= last; i++) {
          if (request.text(i).equalsIgnoreCase("auth")
              && !access.hasPassword(request.text(i + 1), request.copy(i + 2))) {
            yield false;
          }
        }
        yield true;
      }
      case "shutdown" -> access.isAuthenticatedByPassword(session);
      default -> ALLOWED.contains(spec.name());
    };
  }
}
