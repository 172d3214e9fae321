package dev.trimaran.cli.status;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.operations.connection.kv.EndpointStatus;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The members of a key-value cluster whose status has not been requested, because they are not
 * among the endpoints that the CLI connected to.
 *
 * @param all all members of the cluster by their IDs, including those that were queried
 */
record OtherMembers(Map<Long, Member> all, List<Member> members) {

  static final OtherMembers NONE = new OtherMembers(Map.of(), List.of());

  /**
   * A member and its client address. The address is empty if the member has not advertised an
   * address.
   */
  record Member(String name, String address) {
    @Override
    public String toString() {
      return address.isEmpty() ? name : name + " (" + address + ")";
    }
  }

  /**
   * Fetches the member list from a node that has responded.
   *
   * @throws dev.trimaran.raft.client.KvException if the member list is not available
   */
  static OtherMembers of(
      Map<String, EndpointStatus> statuses, Credentials credentials, Duration timeout) {
    List<String> reachable = new ArrayList<>();
    Set<Long> ids = new HashSet<>();
    statuses.forEach((endpoint, status) -> {
      if (status instanceof EndpointStatus.Answer answer) {
        reachable.add(endpoint);
        ids.add(answer.member());
      }
    });
    if (reachable.isEmpty()) {
      return NONE;
    }
    var config = KvClientConfig.of(reachable).withTimeout(timeout).withoutWaiting();
    Map<Long, Member> all = new LinkedHashMap<>();
    try (KvClient client = ClientConfigs.kvClient(config, credentials)) {
      for (var member : KvClient.join(client.members()).getMembersList()) {
        // A member that has never started has no name.
        String name =
            member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
        all.put(member.getID(), new Member(name, address(member.getClientURLsList())));
      }
    }
    return new OtherMembers(
        all,
        all.entrySet().stream()
            .filter(member -> !ids.contains(member.getKey()))
            .map(Map.Entry::getValue)
            .filter(member -> !statuses.containsKey(member.address()))
            .toList());
  }

  /** Returns the name of the member at an endpoint. A silent member is known by its address. */
  Optional<String> name(String endpoint, EndpointStatus status) {
    Optional<Member> member =
        status instanceof EndpointStatus.Answer answer
            ? Optional.ofNullable(all.get(answer.member()))
            : all.values().stream().filter(each -> each.address().equals(endpoint)).findFirst();
    return member.map(Member::name);
  }

  private static String address(List<String> urls) {
    try {
      return Endpoints.parse(Service.KV, String.join(",", urls)).addresses().getFirst();
    } catch (TrimaranException _) {
      return "";
    }
  }

  List<String> addresses() {
    return members.stream().map(Member::address).filter(address -> !address.isEmpty()).toList();
  }

  /** Returns the members that cannot be queried because they have no known address. */
  OtherMembers withoutAddress() {
    return new OtherMembers(
        all, members.stream().filter(member -> member.address().isEmpty()).toList());
  }

  List<Map<String, String>> data() {
    return members.stream()
        .map(member -> Map.of("name", member.name(), "endpoint", member.address()))
        .toList();
  }

  String line() {
    return "the cluster has "
        + all.size()
        + " members; not queried: "
        + members.stream().map(Member::toString).collect(Collectors.joining(", "));
  }
}
