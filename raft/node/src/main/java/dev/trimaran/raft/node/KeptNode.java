package dev.trimaran.raft.node;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.node.apply.ReplicatedState;
import dev.trimaran.raft.node.driver.NodeRuntime;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/** A node of a group that never compacts its log, so that applications can read the log. */
final class KeptNode extends RunningNode {

  private static final int REPLAY_ENTRIES = 1000;
  private static final int REPLAY_BYTES = 4 << 20;

  private final LogReader log;
  private final LogRewriter rewriter;
  private final Configuration initial;
  private final Disk disk;

  KeptNode(NodeRuntime runtime, NodeRuntime.KeptFiles files) {
    super(runtime);
    disk = runtime.context().world().disk();
    log = new CommittedLog(files.log(), files.reader(), () -> runtime.driver().view().committed());
    rewriter =
        new AppliedRewriter(files.segments(), runtime.applier()::applied, runtime::sealThrough);
    initial = Configuration.of(runtime.context().config().voters());
  }

  @Override
  public LogReader log() {
    return log;
  }

  @Override
  public void replay(StateMachine other, BooleanSupplier shouldStop) throws IOException {
    ReplicatedState state = new ReplicatedState(new MachineAdapter(other), initial);
    long last = log.lastIndex();
    while (state.index() < last && !shouldStop.getAsBoolean()) {
      state.replay(log.read(state.index() + 1, REPLAY_ENTRIES, REPLAY_BYTES), disk, shouldStop);
    }
  }

  @Override
  public LogRewriter rewriter() {
    return rewriter;
  }
}
