package dev.trimaran.raft.core.engine;

import dev.trimaran.raft.core.model.Consensus;

/** Lets the driver of a {@link Consensus} sleep through the ticks that only advance its timers. */
public interface IdleTicks {
  /** For an implementation that needs every tick on time. */
  IdleTicks NONE =
      new IdleTicks() {
        @Override
        public int idleTicks() {
          return 0;
        }

        @Override
        public void skipTicks(int count) {}
      };

  static IdleTicks of(Consensus consensus) {
    return consensus instanceof IdleTicks idle ? idle : NONE;
  }

  /** Returns how many of the next ticks have no effects, unless another input comes first. */
  int idleTicks();

  /** Counts ticks that have passed, at most {@link #idleTicks}, before the next input. */
  void skipTicks(int count);
}
