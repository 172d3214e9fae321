package dev.trimaran.cache.cluster.model;

import java.util.ArrayList;
import java.util.List;

/** Collects the effects of all parts of a node until the current step returns them. */
public final class Effects implements Bus, Notices {

  private final List<Effect> pending = new ArrayList<>();

  public void add(Effect effect) {
    pending.add(effect);
  }

  @Override
  public void send(String address, Channel channel, byte[] frame) {
    add(new Effect.Send(address, channel, frame));
  }

  @Override
  public void info(String text) {
    add(new Effect.Info(text));
  }

  @Override
  public void warn(String text) {
    add(new Effect.Warn(text));
  }

  /** Removes and returns the collected effects, in the order in which they were added. */
  public List<Effect> drain() {
    if (pending.isEmpty()) {
      return List.of();
    }
    List<Effect> all = List.copyOf(pending);
    pending.clear();
    return all;
  }
}
