package dev.trimaran.server.cache;

import dev.trimaran.base.NodeId;
import dev.trimaran.cache.cluster.failover.Departures;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which the cache's table follows the member list. The list knows members by ID and
 * the table knows them by name, so at most one member with a given name may be in the table:
 *
 * <ol>
 *   <li>A member joins the table only once the list has its name. Otherwise it would be taken for a
 *       removed member.
 *   <li>A member is removed from the list only after the table has forgotten it, and a member with
 *       the same name waits for that. Otherwise the new member would replace a node that may have
 *       the only replica of some keys.
 *   <li>A leaving member joins again after a restart only if the table still has it, so that it can
 *       hand over its data.
 * </ol>
 */
final class RingMembership {

  private RingMembership() {}

  /** Returns whether the member may join the table under the given name. */
  static boolean mayJoin(MemberList list, OwnershipTable table, NodeId id, String name) {
    if (!list.hasChanged()) {
      return true;
    }
    ClusterMember self = list.member(id).orElse(null);
    if (self == null || !self.name().equals(name)) {
      return false;
    }
    return self.isActive() ? staying(list).contains(name) : table.nodes().containsKey(name);
  }

  /** Returns the next command that takes a former member out of the table, or null. */
  static @Nullable TableCommand next(MemberList list, OwnershipTable table) {
    return list.hasChanged() ? Departures.next(table, staying(list)) : null;
  }

  private static Set<String> staying(MemberList list) {
    Set<String> names = new HashSet<>(list.active().stream().map(ClusterMember::name).toList());
    list.members().stream()
        .filter(member -> member.state() == ClusterMember.State.LEAVING)
        .forEach(member -> names.remove(member.name()));
    return names;
  }
}
