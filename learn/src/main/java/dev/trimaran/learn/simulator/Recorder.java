package dev.trimaran.learn.simulator;

import dev.trimaran.learn.grader.Story;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.trace.Trace;
import dev.trimaran.raft.node.trace.TraceLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the events of a simulated cluster into a {@link Story}, both as readable lines and as a
 * trace for the viewer.
 *
 * <p>Most heartbeats change nothing, so their lines are hidden. If the reply to a heartbeat turns
 * out to matter, the line of the heartbeat is revealed, so that no reply appears without its
 * request.
 */
final class Recorder {

  private static final long MICROS_PER_MILLI = 1000;

  /** The position and time of the trace line that last started a node's election timer. */
  private record TimerStart(int position, long micros) {}

  private final Story story;
  private final IntSupplier now;
  private final Map<Machine, TimerStart> timers = new HashMap<>();
  private final Map<Machine, String> healths = new HashMap<>();

  /** For each AppendEntries reply, the lines that show its request and its sending. */
  private final IdentityHashMap<Message, List<Story.Line>> causes = new IdentityHashMap<>();

  /** For each node, the lines of the requests whose replies are waiting for the disk. */
  private final Map<Machine, List<Story.Line>> unanswered = new HashMap<>();

  private Story.@Nullable Line last;

  Recorder(Story story, IntSupplier now) {
    this.story = story;
    this.now = now;
  }

  private long micros() {
    return now.getAsInt() * MICROS_PER_MILLI;
  }

  /** Adds a readable line about a node. */
  Story.Line narrate(int node, String text) {
    Story.Line line = story.addEvent(now.getAsInt(), node, text);
    last = line;
    return line;
  }

  /** Returns the line that was added last. */
  Story.@Nullable Line last() {
    return last;
  }

  /** Wraps a node's consensus implementation, so that its messages and states are traced. */
  Consensus traced(Machine node, Consensus consensus, Restored restored) {
    if (!story.isRecording()) {
      return consensus;
    }
    timers.remove(node);
    unanswered.remove(node);
    var source = new Trace.Source(Story.GROUP, id -> "n" + id, this::micros, Trace.EVERYTHING);
    return new Trace(
        consensus,
        restored,
        source,
        line -> {
          if (line.contains("\"kind\":\"timer\"")) {
            timers.put(node, new TimerStart(story.traceSize(), micros()));
          }
          story.trace(line, micros());
        });
  }

  /**
   * Records that the script makes a node's election timer expire now. The line that started the
   * timer is rewritten with the time that the timer really ran, so the viewer shows it running
   * down.
   */
  void expireTimer(Machine node) {
    TimerStart start = timers.remove(node);
    if (start != null && start.position() < story.traceSize()) {
      long ran = micros() - start.micros();
      TraceLine line =
          TraceLine.of(start.micros(), "n" + node.number, "timer")
              .with("group", Story.GROUP)
              .with("type", "started");
      story.replaceTrace(
          start.position(), line.with("left", ran).with("timeout", Math.max(ran, 1)).toString());
    }
  }

  /** Traces a node's health and the faults of its outgoing links, if either has changed. */
  void health(Machine node, Links links) {
    if (!story.isRecording()) {
      return;
    }
    String running = now.getAsInt() < node.pausedUntil ? "paused" : "alive";
    String health = !node.isUp() && node.incarnation > 0 ? "dead" : running;
    String faults = links.faultsFrom(node.number);
    String state = health + faults;
    if (!state.equals(healths.getOrDefault(node, "alive"))) {
      healths.put(node, state);
      TraceLine line = TraceLine.of(micros(), "n" + node.number, "health");
      story.trace(line.with("health", health).with("links", faults).toString(), micros());
    }
  }

  /**
   * Describes how a node handled an input.
   *
   * @param required whether the line must be shown even if the input was routine
   */
  void handled(Machine node, View before, Input input, List<Effect> effects, boolean required) {
    boolean shown = required || Narration.isNoteworthy(before, node.view(), input, effects);
    boolean isRequest = input instanceof Input.Received(var peer, Message.AppendRequest _);
    List<Message> replies = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send(var _, Message.AppendResponse reply)) {
        replies.add(reply);
      }
    }
    if (!shown && !isRequest && replies.isEmpty()) {
      return;
    }
    String action = Narration.describeEvent(input, effects);
    Story.Line line =
        narrate(node.number, "n" + node.number + " " + action + "  => " + Narration.state(node));
    if (!shown) {
      line.hide();
    } else if (!required && !Narration.hasStateChanged(before, node.view())) {
      story.markMinor();
    }
    List<Story.Line> waiting = unanswered.computeIfAbsent(node, _ -> new ArrayList<>());
    if (isRequest || !replies.isEmpty()) {
      waiting.add(line);
    }
    if (!replies.isEmpty()) {
      List<Story.Line> lines = isRequest ? List.of(line) : List.copyOf(waiting);
      replies.forEach(reply -> causes.put(reply, lines));
      waiting.removeAll(lines);
    }
    if (shown && input instanceof Input.Received(var _, Message message)) {
      causes.getOrDefault(message, List.of()).forEach(Story.Line::reveal);
    }
  }
}
