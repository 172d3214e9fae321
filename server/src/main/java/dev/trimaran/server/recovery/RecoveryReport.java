package dev.trimaran.server.recovery;

import dev.trimaran.raft.kv.machine.RevisionBump;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.StoredLog;
import dev.trimaran.server.host.OfflineGroup;
import dev.trimaran.server.identity.NodeIdentity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Describes a survivor's data, and the writes that a recovery on that node may lose.
 *
 * @param logs the groups to recover, in the order of their IDs
 * @param cacheLoss the text of {@link CacheLoss}, if the node has the cache's group
 * @param setAside the directories in which healing has kept damaged files
 * @param wasRemoved whether this node has learned of its own removal
 * @param revisionBump how to raise the store's revision
 */
record RecoveryReport(
    NodeIdentity node,
    Map<OfflineGroup, StoredLog> logs,
    RunningPeers peers,
    String cacheLoss,
    List<Path> setAside,
    boolean wasRemoved,
    RevisionBump revisionBump) {

  private static final int LINE_WIDTH = 100;
  private static final String ROW = "%-9s %10s %12s  %s";

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Node %s (%s) of cluster %s has these logs:"
            .formatted(node.name(), node.self(), Long.toHexString(node.clusterId())));
    lines.add("");
    lines.add(ROW.formatted("GROUP", "LAST TERM", "LAST INDEX", "STATE"));
    logs.forEach((group, log) ->
        lines.add(ROW.formatted(name(group), log.lastTerm(), log.lastIndex(), state(log))));
    lines.add("");
    lines.addAll(
        wrap(
            "",
            "If several nodes have survived, recover only the most up-to-date node: the one with the"
                + " highest last term and, among equal terms, the highest last index."));
    lines.add("");
    lines.add("A recovery on this node has these effects:");
    effects().forEach(effect -> lines.addAll(wrap("- ", effect)));
    for (String warning : warnings()) {
      lines.add("");
      lines.addAll(wrap("", "Warning: " + warning));
    }
    return lines;
  }

  private static String name(OfflineGroup group) {
    return group.name().toLowerCase(Locale.ROOT);
  }

  private static String state(StoredLog log) {
    if (log.lastIndex() == 0) {
      return "no data";
    }
    return log.caughtUp() ? "intact" : "incomplete: this node had not caught up";
  }

  private List<String> effects() {
    List<String> others =
        peers.list().members().stream()
            .filter(member -> member.state() != ClusterMember.State.REMOVED)
            .filter(member -> !member.id().equals(node.self()))
            .map(ClusterMember::label)
            .toList();
    List<String> effects = new ArrayList<>();
    effects.add(
        others.isEmpty()
            ? node.name() + " remains the only member."
            : "%s becomes the only member. These members are removed for good: %s."
                .formatted(node.name(), String.join(", ", others)));
    effects.add(
        "Acknowledged writes that had not reached this node are lost. Writes in its logs that were"
            + " never acknowledged take effect.");
    logs.keySet().forEach(group -> effects.addAll(effects(group)));
    return effects;
  }

  private List<String> effects(OfflineGroup group) {
    return switch (group) {
      case KV ->
          List.of(
              "Key-value store: recent keys and leases may be lost, and deleted ones may return. "
                  + "So may deleted users, old passwords and revoked permissions. "
                  + revisionEffect());
      case EVENTS ->
          List.of(
              "Event store: recent events may be lost, and new events reuse their positions and"
                  + " revisions. Rebuild all read models, and reset the checkpoints of all"
                  + " subscribers. Deleted users and old passwords may return.");
      case SUBJECTS ->
          List.of(
              "Personal data: the keys of recent subjects may be lost, which makes their data"
                  + " unreadable. Recent erasures of subjects may be undone, so repeat them.");
      case CACHE ->
          List.of(
              "Cache: "
                  + cacheLoss
                  + " Recent changes to users and settings may be undone."
                  + " Restart the nodes that joined with --cache-seeds.");
      case MEMBERS -> List.of();
    };
  }

  private String revisionEffect() {
    if (revisionBump.target() > 0) {
      return "The revision is raised to the current time in microseconds, so fencing tokens keep"
          + " growing if this machine's clock is correct. The history is compacted, so watchers"
          + " must read again.";
    }
    if (revisionBump.amount() == 0) {
      return "The revision is not raised, so fencing tokens may repeat and watchers may miss changes.";
    }
    return String.format(
        Locale.ROOT,
        "The revision is raised by %,d and the history is compacted, so watchers must read again."
            + " Fencing tokens repeat if the cluster was further ahead of this node, for example"
            + " through a restore or recovery that this node missed; then omit"
            + " --bump-revision.",
        revisionBump.amount());
  }

  /**
   * Returns the names of the groups of which this node may lack more than the latest writes. The
   * member list's group is exempt, because the recovery replaces the list.
   */
  List<String> incompleteGroups() {
    return logs.entrySet().stream()
        .filter(log -> isIncomplete(log.getKey(), log.getValue()))
        .map(log -> name(log.getKey()))
        .toList();
  }

  private static boolean isIncomplete(OfflineGroup group, StoredLog log) {
    return group != OfflineGroup.MEMBERS && (log.lastIndex() == 0 || !log.caughtUp());
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    logs.forEach((group, log) -> {
      if (isIncomplete(group, log)) {
        String loss =
            log.lastIndex() == 0
                ? "is missing on this node, so ALL of its data is lost."
                : "is incomplete on this node, so any amount of its data may be lost.";
        warnings.add("the group " + name(group) + " " + loss + " Prefer another node or a backup.");
      }
    });
    if (wasRemoved) {
      warnings.add(
          "this node has been removed from the cluster, so it lacks everything that was written"
              + " since. Prefer any node that was still a member.");
    }
    if (!peers.running().isEmpty() && !peers.haveMajority()) {
      warnings.add(
          ("these members are still running: %s. They may have newer data. Stop them, and compare"
                  + " their reports with this one.")
              .formatted(String.join(", ", peers.names())));
    }
    for (Path directory : setAside) {
      warnings.add(
          directory
              + " holds damaged files that this node has set aside. A recovery neither reads nor"
              + " deletes them.");
    }
    return warnings;
  }

  /** Breaks a paragraph into lines, indenting all but the first by the width of the bullet. */
  private static List<String> wrap(String bullet, String text) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(bullet);
    for (String word : text.split(" ", -1)) {
      if (line.length() > bullet.length() && line.length() + 1 + word.length() > LINE_WIDTH) {
        lines.add(line.toString());
        line = new StringBuilder(" ".repeat(bullet.length()));
      }
      line.append(line.length() > bullet.length() ? " " : "").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
