package dev.trimaran.cache.core.harness;

import dev.trimaran.cache.core.protocol.reply.ClientBudget;

/** A budget with a fixed limit. */
public final class CountingBudget implements ClientBudget {

  private final long limitBytes;
  private long usedBytes;

  public CountingBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  public long usedBytes() {
    return usedBytes;
  }

  @Override
  public boolean hasRoom(long bytes) {
    return usedBytes + bytes <= limitBytes;
  }

  @Override
  public boolean hasRoomForSmall(long bytes) {
    return hasRoom(bytes);
  }

  @Override
  public boolean mayRetain(long bytes) {
    return hasRoom(bytes);
  }

  @Override
  public void add(long bytes) {
    usedBytes += bytes;
  }

  @Override
  public void retain(long bytes) {
    usedBytes += bytes;
  }
}
