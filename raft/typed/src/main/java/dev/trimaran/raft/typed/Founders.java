package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The list that identifies a cluster and names its first members, whose IDs are their positions.
 *
 * <p>In a restored cluster, the restored node's address has a random suffix. The suffix changes the
 * cluster ID, so the nodes of the old cluster are rejected even at the same addresses. It also
 * makes that node the only first voter, so the other founders cannot start an empty cluster. {@link
 * FoundersCheck} stops those that are started without the suffix.
 */
record Founders(List<String> entries) {

  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[^\\]]+]|[\\w.-]+):([1-9][0-9]{0,4})");
  private static final Pattern SUFFIX = Pattern.compile("/restored-[0-9a-f]{16}$");

  Founders {
    entries = List.copyOf(entries);
    Checks.argument(!entries.isEmpty(), "the founders are empty; give at least one host:port");
    Checks.argument(
        entries.stream().map(entry -> parse(address(entry))).distinct().count() == entries.size(),
        "the founders " + entries + " repeat an address; give each node its own host:port");
    Checks.argument(
        entries.stream().filter(SUFFIX.asPredicate()).count() <= 1,
        "the founders " + entries + " name several restored nodes; restore only one node");
  }

  long clusterId() {
    byte[] text = String.join(",", entries).getBytes(UTF_8);
    return UUID.nameUUIDFromBytes(text).getMostSignificantBits();
  }

  boolean contains(long id) {
    return id > 0 && id <= entries.size();
  }

  String address(long id) {
    return address(entries.get((int) id - 1));
  }

  private static String address(String entry) {
    return SUFFIX.matcher(entry).replaceFirst("");
  }

  boolean isRestored(long id) {
    return contains(id) && SUFFIX.matcher(entries.get((int) id - 1)).find();
  }

  boolean isRestored() {
    return areRestored(entries);
  }

  static boolean areRestored(List<String> entries) {
    return entries.stream().anyMatch(SUFFIX.asPredicate());
  }

  /** Returns the founders of a new cluster with these addresses, whose node {@code id} has data. */
  Founders restoredAt(long id, long random) {
    List<String> restored = new ArrayList<>(entries);
    restored.replaceAll(Founders::address);
    restored.set((int) id - 1, address(id) + "/restored-" + HexFormat.of().toHexDigits(random));
    return new Founders(restored);
  }

  MemberList memberList() {
    List<ClusterMember> members =
        IntStream.rangeClosed(1, entries.size())
            .mapToObj(n -> ClusterMember.founder(new NodeId(n), "n" + n, List.of(address(n))))
            .toList();
    for (ClusterMember member : members) {
      if (isRestored(member.id().value())) {
        List<ClusterMember> joining = new ArrayList<>(members);
        joining.replaceAll(
            other -> other.equals(member) ? other : other.withState(ClusterMember.State.JOINING));
        var group = new MemberList.Group(MemberList.GROUP, Set.of(member.id()), true, 0);
        return new MemberList(1, 1, joining, List.of(group));
      }
    }
    return MemberList.founding(members);
  }

  static InetSocketAddress parse(String address) {
    Matcher parts = ADDRESS.matcher(address);
    Checks.argument(
        parts.matches() && Integer.parseInt(parts.group(2)) <= 65_535,
        "'" + address + "' is not an address; write host:port, with a port from 1 to 65535");
    return InetSocketAddress.createUnresolved(parts.group(1), Integer.parseInt(parts.group(2)));
  }
}
