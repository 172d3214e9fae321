package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.storageid.LogConfiguration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The group's members, as far as this node knows them. They follow the log's configuration, and
 * from the first change on the member file keeps a copy.
 *
 * <p>This knowledge can be arbitrarily old: the node may have lost its log, or it may have been
 * down while all other members were replaced. The class therefore also tracks <em>visitors</em>,
 * which are nodes outside the known members that have recently acted as a leader or a candidate.
 */
final class KnownMembers {

  /** The number of election timeouts after which a silent visitor is forgotten. */
  private static final int VISITOR_ELECTION_TIMEOUTS = 4;

  private final NodeSettings config;
  private final OwnRecord record;

  /** For each visitor, the tick of its last request. */
  private final Map<NodeId, Long> visitors = new TreeMap<>();

  /** The last visitor that acted as a leader in this node's term or a later one. */
  private @Nullable NodeId visitingLeader;

  private Configuration configuration;

  /** The other members of {@link #configuration}, or none if it does not include this node. */
  private Set<NodeId> peers = Set.of();

  private boolean onlyVoter;
  private long ticks;

  KnownMembers(NodeSettings config, OwnRecord record, Configuration inLog) {
    this.config = config;
    this.record = record;
    Configuration inFile = record.latest().configuration();
    this.configuration = inFile == null ? inLog : inFile;
    derivePeers();
  }

  Configuration configuration() {
    return configuration;
  }

  /** Returns the other members, or none as long as this node does not know that it is a member. */
  Set<NodeId> peers() {
    return peers;
  }

  /** Returns the other members and the visitors. */
  Set<NodeId> peersAndVisitors() {
    Set<NodeId> all = new TreeSet<>(peers);
    all.addAll(visitors.keySet());
    return all;
  }

  boolean haveChanged() {
    return record.latest().membersChanged();
  }

  boolean isFirstVoter(NodeId node) {
    return config.voters().contains(node);
  }

  /** Returns whether this node forms a quorum alone. */
  boolean isOnlyVoter() {
    return onlyVoter;
  }

  /**
   * Returns whether a node's record of this node's storage ID can be trusted. New IDs are announced
   * only to members, so a removed node may hold an outdated ID.
   */
  boolean isCurrent(NodeId node) {
    return !haveChanged() || peers.contains(node) || node.equals(visitingLeader);
  }

  /** Records a request from a leader or a candidate that is not a known member. */
  void onVisit(NodeId from, Message request, long ownTerm) {
    visitors.put(from, ticks);
    if (!(request instanceof Message.VoteRequest) && request.term() >= ownTerm) {
      visitingLeader = from;
    }
  }

  void tick() {
    ticks++;
    if (!visitors.isEmpty()) {
      long oldest = ticks - (long) VISITOR_ELECTION_TIMEOUTS * config.raft().electionTicks();
      visitors.values().removeIf(last -> last < oldest);
      if (visitingLeader != null && !visitors.containsKey(visitingLeader)) {
        visitingLeader = null;
      }
    }
  }

  boolean hasVisitors() {
    return !visitors.isEmpty();
  }

  /**
   * Adopts the log's configuration.
   *
   * @param logIsComplete false while the node replays the log to pass a barrier. The log then goes
   *     through past configurations, which must not replace a later one from the member file.
   */
  void follow(Configuration inLog, boolean logIsComplete) {
    if (inLog.equals(configuration) || (!logIsComplete && !peers.isEmpty() && haveChanged())) {
      return;
    }
    configuration = inLog;
    derivePeers();
    record.save(record.latest().with(inLog), () -> {});
  }

  private void derivePeers() {
    Set<NodeId> members = new TreeSet<>(configuration.members());
    peers = members.remove(config.self()) ? members : Set.of();
    onlyVoter = LogConfiguration.isOnlyVoter(configuration, config.self());
  }
}
