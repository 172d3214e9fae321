package dev.trimaran.raft.node.trace;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.engine.IdleTicks;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.model.TimerView;
import dev.trimaran.raft.core.model.View;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a {@link Consensus} and writes a line of JSON for each state change and for each message
 * sent or received. A line for a state change contains the node's complete state, so a reader can
 * start anywhere in the trace. Further lines record the election timer and, in a trace without a
 * rate limit, the requests of clients.
 *
 * <p>A busy leader sends about 100,000 messages per second, which is too many to trace. Lines that
 * describe normal replication and reads, called <em>routine</em> lines, are therefore limited to a
 * maximum number per clock tick. All other lines are always written.
 */
public final class Trace implements Consensus, IdleTicks {

  /** The version of the trace format. */
  public static final int VERSION = 1;

  /** The value of {@code routineLines} that disables the rate limit. */
  public static final int EVERYTHING = Integer.MAX_VALUE;

  /**
   * The burst size of the rate limit, in ticks. Unused capacity for routine lines accumulates for
   * up to this many ticks. A change of role, term or vote restores the full burst capacity.
   */
  private static final int BURST_TICKS = 20;

  /** The number of ticks after which an unchanged state is written again. */
  private static final int REPEAT_TICKS = 100;

  private static final int MAX_TERMS = 16;

  /**
   * The settings of a trace: how its lines are labeled, and its rate limit.
   *
   * @param group the name of the Raft group
   * @param names maps node IDs to display names
   * @param micros supplies the current time in microseconds. The clocks of all nodes should be
   *     synchronized as closely as possible.
   * @param routineLines the maximum number of routine lines per tick, or {@link #EVERYTHING}
   * @param tick the interval between two ticks
   */
  public record Source(
      String group,
      Function<NodeId, String> names,
      LongSupplier micros,
      int routineLines,
      Duration tick) {

    /** Creates the settings for a node that ticks every 10 ms. */
    public Source(
        String group, Function<NodeId, String> names, LongSupplier micros, int routineLines) {
      this(group, names, micros, routineLines, Duration.ofMillis(10));
    }
  }

  /** The first log entry of a term. */
  private record TermStart(long index, long term) {}

  private final Consensus consensus;
  private final Source source;
  private final Consumer<String> lines;
  private final ArrayDeque<TermStart> terms = new ArrayDeque<>();
  private final TimerRecorder timer;
  private View lastWritten;
  private long allowance;
  private int ticksSinceState;

  /**
   * Wraps {@code consensus} and immediately writes its initial state.
   *
   * @param restored the recovered state from which the consensus was created
   * @param lines receives each line, without a newline, on the thread that calls {@link #step}
   */
  public Trace(Consensus consensus, Restored restored, Source source, Consumer<String> lines) {
    this.consensus = consensus;
    this.source = source;
    this.lines = lines;
    allowance = maxAllowance();
    SnapshotMeta snapshot = restored.snapshot();
    if (snapshot != null) {
      recordLastEntry(snapshot.index(), snapshot.term());
    }
    restored.entries().forEach(entry -> recordLastEntry(entry.index(), entry.term()));
    lastWritten = consensus.view();
    end(stateLine(lastWritten).with("started", true));
    timer = new TimerRecorder(consensus, source, () -> begin("timer"), this::end);
    timer.recordNow();
  }

  @Override
  public View view() {
    return consensus.view();
  }

  @Override
  public Optional<TimerView> electionTimer() {
    return consensus.electionTimer();
  }

  /** A restart of the timer that has not been recorded yet needs ticks to be recorded. */
  @Override
  public int idleTicks() {
    return isComplete() || timer.isRecorded() ? IdleTicks.of(consensus).idleTicks() : 0;
  }

  @Override
  public void skipTicks(int count) {
    IdleTicks.of(consensus).skipTicks(count);
    countTicks(count);
    timer.skipTicks(count);
  }

  private void countTicks(int count) {
    allowance = Math.min(maxAllowance(), allowance + (long) count * source.routineLines());
    ticksSinceState += count;
  }

  @Override
  public List<Effect> step(Input input) {
    if (input instanceof Input.Tick) {
      countTicks(1);
    } else if (input instanceof Input.Received(NodeId from, Message message)) {
      write("receive", from, message);
    } else if (input instanceof Input.SnapshotInstalled(SnapshotMeta meta)) {
      terms.clear();
      recordLastEntry(meta.index(), meta.term());
    } else if (input instanceof Input.Unreachable) {
      timer.recordNow();
    } else if (isComplete()) {
      writeRequests(input);
    }
    return trace(consensus.step(input), input);
  }

  @Override
  public List<Effect> changeMembers(View seen, Configuration target) {
    return trace(consensus.changeMembers(seen, target), null);
  }

  /**
   * Writes the new state and timer, if they have changed, and the messages among the effects.
   *
   * @param input the cause of the effects, or null for a membership change
   */
  private List<Effect> trace(List<Effect> effects, @Nullable Input input) {
    boolean tick = input instanceof Input.Tick;
    boolean changed = trackLog(effects);
    if (changed || tick || isAllowed()) {
      View current = consensus.view();
      if (changed || ticksSinceState >= REPEAT_TICKS || !current.equals(lastWritten)) {
        write(current);
      }
    }
    if (tick) {
      timer.recordAfterTick(changed || isComplete());
    } else if (input instanceof Input.Unreachable) {
      timer.recordAfterLostConnection();
    } else if (changed || isComplete() || timer.isIdle()) {
      timer.recordNow();
    }
    for (int i = 0; i < effects.size(); i++) {
      if (effects.get(i) instanceof Effect.Send(NodeId to, Message message)) {
        write("send", to, message);
      } else if (isComplete()) {
        writeResults(effects.get(i));
      }
    }
    return effects;
  }

  /**
   * Returns whether no line is ever skipped. Only such a trace records clients, because a request
   * whose result was skipped would look as if it had never been answered.
   */
  private boolean isComplete() {
    return source.routineLines() == EVERYTHING;
  }

  private void writeRequests(Input input) {
    if (input instanceof Input.ReadRequested read) {
      end(client("read", read.id()));
    } else if (input instanceof Input.Proposed proposed) {
      proposed.proposals().forEach(proposal -> end(client("write", proposal.id())));
    }
  }

  private void writeResults(Effect effect) {
    if (effect instanceof Effect.ReadReady ready) {
      end(client("read-served", ready.id()).with("index", ready.index()));
    } else if (effect instanceof Effect.ReadRefused refused) {
      end(client("refused", refused.id()));
    } else if (effect instanceof Effect.ProposalsRefused refused) {
      refused.ids().forEach(id -> end(client("refused", id)));
    }
  }

  private TraceLine client(String type, long id) {
    return begin("client").with("type", type).with("id", id);
  }

  private long maxAllowance() {
    return (long) BURST_TICKS * source.routineLines();
  }

  private boolean isAllowed() {
    return allowance > 0 || isComplete();
  }

  /**
   * Scans the effects for appended entries and records the index at which each term starts in the
   * log. Returns whether the effects include a change of role, term, vote or configuration.
   */
  private boolean trackLog(List<Effect> effects) {
    boolean changed = false;
    for (int i = 0; i < effects.size(); i++) {
      if (effects.get(i) instanceof Effect.Persist persist) {
        changed |= persist.hardState() != null;
        for (int j = 0; j < persist.entries().size(); j++) {
          Entry entry = persist.entries().get(j);
          recordLastEntry(entry.index(), entry.term());
          changed |= entry.kind() == EntryKind.CONFIGURATION;
        }
      }
      changed |= effects.get(i) instanceof Effect.RoleChanged;
    }
    if (changed) {
      allowance = maxAllowance();
    }
    return changed;
  }

  /** Records that the log now ends with an entry that has this index and term. */
  private void recordLastEntry(long index, long term) {
    while (!terms.isEmpty() && terms.getLast().index() >= index) {
      terms.removeLast();
    }
    if (terms.isEmpty() || terms.getLast().term() != term) {
      terms.add(new TermStart(index, term));
    }
    if (terms.size() > MAX_TERMS) {
      terms.removeFirst();
    }
  }

  private static boolean isRoutine(Message message) {
    return switch (message) {
      case Message.AppendResponse response -> response.success();
      case Message.AppendRequest _ -> true;
      case Message.ForwardedProposals _ -> true;
      case Message.ProposalsRefused _ -> true;
      case Message.ReadIndexRequest _ -> true;
      case Message.ReadIndexResponse _ -> true;
      case Message.SnapshotChunk _ -> true;
      case Message.SnapshotResponse _ -> true;
      case Message.VoteRequest _ -> false;
      case Message.VoteResponse _ -> false;
      case Message.TimeoutNow _ -> false;
      case Message.RejoinRequest _ -> false;
      case Message.RejoinResponse _ -> false;
    };
  }

  private void write(String kind, NodeId peer, Message message) {
    if (!isAllowed() && isRoutine(message)) {
      return;
    }
    TraceLine line = begin(kind).with("peer", name(peer));
    line.with("type", message.getClass().getSimpleName()).with("term", message.term());
    switch (message) {
      case Message.VoteRequest m ->
          line.with("pre", m.pre()).with("index", m.lastIndex()).with("logTerm", m.lastTerm());
      case Message.VoteResponse m -> line.with("pre", m.pre()).with("ok", m.granted());
      case Message.AppendRequest m ->
          line.with("index", m.prevIndex())
              .with("logTerm", m.prevTerm())
              .with("entries", m.entries().size())
              .with("commit", m.leaderCommit());
      case Message.AppendResponse m -> line.with("index", m.matchIndex()).with("ok", m.success());
      case Message.SnapshotChunk m -> line.with("index", m.meta().index());
      case Message.SnapshotResponse m -> line.with("index", m.snapshotIndex());
      case Message.ForwardedProposals m -> line.with("entries", m.proposals().size());
      case Message.ReadIndexResponse m -> line.with("index", m.index());
      case Message.RejoinResponse m -> line.with("index", m.barrier());
      case Message.TimeoutNow _ -> {}
      case Message.ProposalsRefused _ -> {}
      case Message.ReadIndexRequest _ -> {}
      case Message.RejoinRequest _ -> {}
    }
    end(line);
  }

  private void write(View view) {
    lastWritten = view;
    ticksSinceState = 0;
    end(stateLine(view));
  }

  private TraceLine stateLine(View view) {
    TraceLine line = begin("state").with("role", jsonName(view.role())).with("term", view.term());
    line.with("vote", name(view.vote())).with("leader", name(view.leader()));
    line.withStrings("voters", names(view.configuration().voters()));
    line.withStrings("outgoing", names(view.configuration().outgoing()));
    line.withStrings("learners", names(view.configuration().learners()));
    line.with("first", view.firstIndex()).with("last", view.lastIndex());
    line.with("commit", view.committed()).with("applied", view.applied());
    line.with(
        "terms",
        terms,
        start -> new TraceLine().with("index", start.index()).with("term", start.term()));
    line.with(
        "followers",
        view.followers(),
        follower ->
            new TraceLine()
                .with("node", name(follower.node()))
                .with("match", follower.match())
                .with("next", follower.next())
                .with("state", jsonName(follower.state())));
    return line;
  }

  private TraceLine begin(String kind) {
    return TraceLine.of(source.micros().getAsLong(), name(lastWritten.self()), kind)
        .with("group", source.group());
  }

  private void end(TraceLine line) {
    allowance = Math.max(0, allowance - 1);
    lines.accept(line.toString());
  }

  private String name(@Nullable NodeId node) {
    return node == null ? "" : source.names().apply(node);
  }

  private List<String> names(Set<NodeId> nodes) {
    return nodes.stream().map(this::name).toList();
  }

  private static String jsonName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
