package dev.trimaran.cli.cluster;

import dev.trimaran.cli.output.Output;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.operations.local.LocalCluster;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.security.ClientExamples;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The summary that {@code up} prints when the cluster is ready. */
record UpSummary(
    ClusterDirectory cluster, Layout layout, LocalCluster.Ready ready, double seconds) {

  void report(Output output) {
    output.result(data(), this::print);
  }

  private Map<String, Object> data() {
    List<Map<String, Object>> nodes = new ArrayList<>();
    for (Member member : layout.members()) {
      Map<String, Object> node = new LinkedHashMap<>();
      node.put("name", member.name());
      cluster.process(member).running().ifPresent(handle -> node.put("pid", handle.pid()));
      node.putAll(member.addresses());
      nodes.add(node);
    }
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("nodes", nodes);
    if (layout.hasRing()) {
      data.put("cache_vnodes", layout.ring().shards());
    }
    if (ready.hasDashboard()) {
      data.put("dashboard", cluster.dashboard());
    }
    cluster.credentials().ifPresent(files -> data.put("secure", files(files)));
    data.put("started", ready.started());
    data.put("leader", ready.leader());
    data.put("term", ready.term());
    data.put("seconds", Math.round(seconds * 1000) / 1000.0);
    data.put("directory", cluster.path().toString());
    return data;
  }

  /** Returns the paths of the files that clients need. */
  private static Map<String, Object> files(LocalCredentials files) {
    Map<String, Object> paths = new LinkedHashMap<>();
    paths.put("ca", files.authority().toString());
    paths.put("cert", files.certificate().toString());
    paths.put("key", files.key().toString());
    paths.put("passwords", files.passwords().toString());
    return paths;
  }

  private static String join(List<Member> members, Function<Member, String> address) {
    return members.stream().map(address).collect(Collectors.joining(","));
  }

  private void print(PrintStream out) {
    List<Member> members = layout.members();
    String nodes = members.size() == 1 ? "1 node" : members.size() + " nodes";
    Optional<LocalCredentials> secure = cluster.credentials();
    String scheme = secure.isPresent() ? "https://" : "";
    String endpoints = layout.joinRaftMembers(member -> scheme + member.client());
    String flag =
        cluster.path().equals(ClusterDirectory.DEFAULT_PATH) ? "" : " " + cluster.dirOption();
    out.printf(
        Locale.ROOT,
        "✓ %s up in %.1f s    leader %s (term %d)    directory %s%n",
        nodes,
        seconds,
        ready.leader(),
        ready.term(),
        cluster.path());
    out.printf(
        "  Dashboard %s%n",
        ready.hasDashboard()
            ? cluster.dashboard()
            : "none: " + layout.dashboard(members.getFirst()) + " is in use");
    if (ready.hasDashboard()) {
      OtherDashboards.hint(cluster).ifPresent(hint -> out.printf("            %s%n", hint));
    }
    out.printf("  etcd API  %s%n", endpoints);
    Member first = members.getFirst();
    if (layout.hasRing()) {
      boolean isUnsharded = layout.ring().shards() == 1;
      out.printf(
          "  Redis     %s   (%s)%n",
          join(members, Member::cache), isUnsharded ? "unsharded cluster" : "sharded cluster");
      if (!isUnsharded) {
        out.printf("            %s   (for cluster clients)%n", join(members, Member::cluster));
      }
    } else if (first.cachePort() != 0) {
      out.printf("  Redis     %s   (on %s)%n", first.cache(), first.name());
    }
    if (first.eventsPort() != 0) {
      String events =
          layout.joinRaftMembers(secure.isPresent() ? Member::secureEvents : Member::events);
      String tls =
          cluster.eventsAuthority().orElse(null) instanceof Path authority
              ? "true&tlsCaFile=" + authority
              : Boolean.toString(secure.isPresent());
      out.printf("  KurrentDB esdb://%s?tls=%s%n", events, tls);
    }
    secure.ifPresent(files ->
        out.printf(
            "  Security  every port requires TLS; certificates are in %s, passwords in %s%n",
            files.certificates(), files.passwords()));
    String command =
        ClusterDirectory.shellQuote(System.getProperty("trimaran.command", "./trimaran"));
    out.printf("  Try:  %s kv put hello world%s   |   %s status%s%n", command, flag, command, flag);
    secure
        .map(files -> new ClientExamples(files, layout).lines())
        .orElseGet(() -> clearTextExamples(endpoints, first))
        .forEach(line -> out.printf("        %s%n", line));
    out.printf("  Stop: %s down%s%n", command, flag);
  }

  private static List<String> clearTextExamples(String endpoints, Member first) {
    String etcdctl = "etcdctl --endpoints " + endpoints + " get hello";
    String redis = "redis-cli -h " + first.host() + " -p " + first.cachePort() + " set hello world";
    return first.cachePort() == 0 ? List.of(etcdctl) : List.of(etcdctl, redis);
  }
}
