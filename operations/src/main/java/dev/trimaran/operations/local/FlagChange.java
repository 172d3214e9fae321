package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.SavedFlags;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A change to the saved server flags.
 *
 * @param given flags for each node that is started, which replace saved flags of the same name
 * @param isReset whether to drop all other saved flags
 */
public record FlagChange(ServerFlags given, boolean isReset) {

  public static final FlagChange NONE = new FlagChange(ServerFlags.NONE, false);

  /**
   * Returns the flags with which the stopped nodes start. Rejects a change that no node would
   * receive.
   *
   * @param grows whether the command also adds nodes
   */
  SavedFlags applyTo(
      SavedFlags saved, List<Member> stopped, boolean grows, Consumer<String> notes) {

    Map<String, ServerFlags> nodes = new LinkedHashMap<>(saved.nodes());
    Set<String> reused = new TreeSet<>();
    for (Member member : stopped) {
      ServerFlags flags = change(saved.of(member));
      nodes.put(member.name(), flags);
      reused.addAll(flags.without(given.names()).names());
    }
    List<String> unchanged =
        nodes.entrySet().stream()
            .filter(node -> !change(node.getValue()).equals(node.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (!unchanged.isEmpty()) {
      String problem =
          "the server flags of running nodes ("
              + String.join(", ", unchanged)
              + ") cannot be changed";
      if (isReset || (stopped.isEmpty() && !grows)) {
        throw TrimaranException.wrongState(
            "OTHER_LAYOUT",
            problem,
            "stop the nodes with trimaran down, then run this command again");
      }
      notes.accept(
          "trimaran: " + problem + "; the flags after -- apply only to the nodes that start now");
    }
    if (!reused.isEmpty()) {
      notes.accept(
          "trimaran: using the saved server flags "
              + String.join(", ", reused)
              + "; to drop them, run trimaran down and trimaran up --reset-flags");
    }
    return new SavedFlags(unchanged.isEmpty() ? change(saved.shared()) : saved.shared(), nodes);
  }

  private ServerFlags change(ServerFlags saved) {
    return isReset ? given : saved.with(given);
  }
}
