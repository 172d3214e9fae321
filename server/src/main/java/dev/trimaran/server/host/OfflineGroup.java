package dev.trimaran.server.host;

import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.vault.Vault;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.RevisionBump;
import dev.trimaran.raft.node.MembershipConfig;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.identity.NodeIdentity;
import java.util.List;

/** The Raft groups that a data directory can hold, for commands that work on a stopped node. */
public enum OfflineGroup {
  KV(HostedGroups.KV),
  EVENTS(HostedGroups.EVENTS),
  SUBJECTS(HostedGroups.SUBJECT_KEYS),
  CACHE(HostedGroups.CACHE_TABLE),
  MEMBERS(MemberList.GROUP);

  private final long id;

  OfflineGroup(long id) {
    this.id = id;
  }

  public long id() {
    return id;
  }

  /** Returns a configuration with the group's first voters and the layout of its files. */
  public RaftNodeConfig config(NodeIdentity node) {
    RaftNodeConfig base =
        RaftNodeConfig.of(
            node.self(),
            node.clusterId(),
            node.list().group(id).map(MemberList.Group::firstVoters).orElse(node.founders()));
    return switch (this) {
      case KV -> base;
      case EVENTS -> EventNodeConfig.of(base).raft();
      case SUBJECTS -> Vault.config(base);
      case CACHE -> base.withGroup(id).withWal(CacheTableSettings.WAL_CONFIG);
      case MEMBERS -> MembershipConfig.of(base, node.list()).listGroup();
    };
  }

  /**
   * Returns the commands that keep the group from reusing numbers which the entries lost in a
   * recovery may have issued: revisions, which serve as fencing tokens, and the cache's epochs.
   *
   * @param revisionBump how to raise the store's revision
   */
  public List<byte[]> recoveryCommands(NodeIdentity survivor, RevisionBump revisionBump) {
    return switch (this) {
      case KV ->
          revisionBump.amount() == 0 ? List.of() : List.of(KvCommand.raiseRevision(revisionBump));
      case CACHE -> List.of(TableCodec.encode(new TableCommand.Recover(survivor.name())));
      case EVENTS, SUBJECTS, MEMBERS -> List.of();
    };
  }
}
