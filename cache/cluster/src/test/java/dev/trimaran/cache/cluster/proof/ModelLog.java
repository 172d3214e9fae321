package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.table.Version;
import java.util.List;

/**
 * The contents of a replica, as the effects that made them. The first effect has position 1.
 *
 * <p>A real node keeps values and a backlog of the latest effects. The model keeps all effects, so
 * that an invariant can ask which writes a replica contains.
 */
record ModelLog(List<Effect> effects) {

  static final ModelLog EMPTY = new ModelLog(List.of());

  /**
   * @param write the number of a client's write, or 0 for the barrier that begins an epoch
   */
  record Effect(int epoch, int write) {

    static Effect barrier(int epoch) {
      return new Effect(epoch, 0);
    }

    boolean isBarrier() {
      return write == 0;
    }

    @Override
    public String toString() {
      return isBarrier() ? "the barrier of epoch " + epoch : "write " + write;
    }
  }

  int position() {
    return effects.size();
  }

  Effect at(int position) {
    return effects.get(position - 1);
  }

  long versionAt(int position) {
    return position == 0 ? 0 : Version.of(at(position).epoch(), position);
  }

  /** Of two logs, the one with the greater version is more advanced. */
  long version() {
    return versionAt(position());
  }

  /** Whether this log contains a version, so that a replica can resume from that version. */
  boolean knows(long version) {
    int position = (int) Version.position(version);
    return position <= position() && versionAt(position) == version;
  }

  boolean hasWrite(int write) {
    for (Effect effect : effects) {
      if (effect.write() == write) {
        return true;
      }
    }
    return false;
  }

  ModelLog plus(Effect effect) {
    return new ModelLog(ModelValues.plus(effects, effect));
  }
}
