package dev.trimaran.learn.simulator;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats messages and node states for the readable trace of a run. In this trace, {@code 3@2}
 * means the entry at index 3 with term 2.
 */
final class Narration {

  private static final int MAX_DISPLAYED_ENTRIES = 12;

  private Narration() {}

  /**
   * Returns whether a node's handling of one input is worth showing to the learner. This is the
   * case if the node's state changed, or if messages other than heartbeats were involved.
   */
  static boolean isNoteworthy(View before, View after, Input input, List<Effect> effects) {
    boolean routine =
        switch (input) {
          case Input.Tick _ -> true;
          case Input.Persisted _ -> true;
          case Input.Received(var _, Message.AppendRequest request) -> request.entries().isEmpty();
          case Input.Received(var peer, Message.VoteResponse _) -> after.role() != Role.CANDIDATE;
          case Input.Received(var peer, Message.AppendResponse _) -> true;
          default -> false;
        };
    return !routine
        || hasStateChanged(before, after)
        || effects.stream().anyMatch(Narration::isNoteworthy);
  }

  private static boolean isNoteworthy(Effect effect) {
    return switch (effect) {
      case Effect.Send(var _, Message.AppendResponse reply) -> !reply.success();
      case Effect.Send(var _, Message message) -> !(message instanceof Message.AppendRequest);
      case Effect.ReadReady _ -> true;
      default -> false;
    };
  }

  static boolean hasStateChanged(View before, View after) {
    return !visibleState(before).equals(visibleState(after));
  }

  private static List<?> visibleState(View view) {
    return Arrays.asList(
        view.role(),
        view.term(),
        view.vote(),
        view.leader(),
        view.lastIndex(),
        view.lastTerm(),
        view.committed());
  }

  /**
   * Describes an event that a node received, and the node's reaction to it. Outgoing AppendEntries
   * requests are omitted, because they are shown when they arrive.
   */
  static String describeEvent(Input input, List<Effect> effects) {
    boolean startsElection =
        input instanceof Input.Tick
            && effects.stream()
                .anyMatch(e -> e instanceof Effect.Send(var peer, Message.VoteRequest _));
    var text = new StringBuilder(startsElection ? "times out" : input(input));
    Map<String, String> receivers = new LinkedHashMap<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send(NodeId to, Message message)
          && !(message instanceof Message.AppendRequest)) {
        receivers.merge(message(message), " n" + to, String::concat);
      } else if (effect instanceof Effect.ReadReady ready) {
        text.append(", serves the read at index ").append(ready.index());
      }
    }
    String sender = input instanceof Input.Received received ? " n" + received.from() : "";
    receivers.entrySet().stream()
        .limit(3)
        .forEach(sent ->
            text.append(
                sent.getValue().equals(sender)
                    ? ", replies " + sent.getKey()
                    : ", sends " + sent.getKey() + " to" + sent.getValue()));
    return text.toString();
  }

  private static String input(Input input) {
    return switch (input) {
      case Input.Received(var peer, Message.TimeoutNow _) -> "times out";
      case Input.Received(NodeId from, Message m) -> "gets " + message(m) + " from n" + from;
      case Input.Proposed _ -> "gets a command";
      case Input.ReadRequested _ -> "gets a read";
      case Input.Persisted _ -> "has synced its disk";
      default -> "gets a timer tick";
    };
  }

  static String message(Message message) {
    String term = "(term " + message.term();
    return switch (message) {
      case Message.VoteRequest m ->
          (m.pre() ? "PreVote" : "RequestVote")
              + term
              + (", last " + m.lastIndex() + "@" + m.lastTerm() + ")");
      case Message.VoteResponse m ->
          (m.pre() ? "PreVoteReply" : "VoteReply") + term + (m.granted() ? ", yes)" : ", no)");
      case Message.AppendRequest m ->
          "AppendEntries"
              + term
              + (", prev " + m.prevIndex() + "@" + m.prevTerm() + ", ")
              + m.entries().stream()
                  .map(entry -> entry.index() + "@" + entry.term())
                  .collect(Collectors.joining(" ", "[", "]"))
              + (", commit " + m.leaderCommit() + ")");
      case Message.AppendResponse m ->
          "AppendReply"
              + term
              + (m.success() ? ", yes, " + m.matchIndex() : ", no, " + m.hintIndex())
              + ")";
      default -> message.getClass().getSimpleName();
    };
  }

  /** Describes a node's state. The log is shown as the term of each entry. */
  static String state(Machine node) {
    if (!node.isUp()) {
      return "down";
    }
    View view = node.view();
    var text = new StringBuilder(view.role().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    text.append(", term ").append(view.term());
    boolean sentInThisTerm = node.sentVote.term() == view.term();
    NodeId vote = sentInThisTerm ? node.sentVote.vote() : view.vote();
    text.append(vote == null ? "" : ", voted n" + vote);
    if (!node.log.isEmpty()) {
      int hidden = Math.max(0, node.log.size() - MAX_DISPLAYED_ENTRIES);
      text.append(hidden == 0 ? ", log" : ", log (" + hidden + " more)");
      node.log.stream().skip(hidden).forEach(entry -> text.append(' ').append(entry.term()));
      text.append(", commit ").append(view.committed());
    }
    return text.append(node.writes.isEmpty() ? "" : ", not synced").toString();
  }
}
