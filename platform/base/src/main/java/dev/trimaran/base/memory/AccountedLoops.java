package dev.trimaran.base.memory;

import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;

/**
 * Event loops whose work is counted in a node's account. They carry the account through the public
 * APIs that take a {@link World}.
 */
public record AccountedLoops(Loops loops, MemoryAccount account) implements Loops {

  /** Returns a copy of the world that has the given account. */
  public static World attach(World world, MemoryAccount account) {
    return new World(
        world.clock(),
        world.randomness(),
        world.disk(),
        world.network(),
        new AccountedLoops(world.loops(), account));
  }

  /** Returns the world's account, or a new account for the whole heap if it has none. */
  public static MemoryAccount accountOf(World world) {
    return world.loops() instanceof AccountedLoops accounted
        ? accounted.account
        : MemoryAccount.forRoles();
  }

  @Override
  public Loop start(String name, Poller poller, FailureHandler onFailure) {
    return loops.start(name, poller, onFailure);
  }

  @Override
  public void offload(Runnable read) {
    loops.offload(read);
  }
}
