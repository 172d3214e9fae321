package dev.trimaran.server.memory.etcd;

import dev.trimaran.raft.client.election.ElectionGrpc;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.lock.LockGrpc;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import io.grpc.ServiceDescriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** etcd's services, over gRPC and over plain frames. */
public final class EtcdBook implements RecipeBook {

  private static final List<ServiceDescriptor> SERVICES =
      List.of(
          KVGrpc.getServiceDescriptor(),
          WatchGrpc.getServiceDescriptor(),
          LeaseGrpc.getServiceDescriptor(),
          ClusterGrpc.getServiceDescriptor(),
          MaintenanceGrpc.getServiceDescriptor(),
          AuthGrpc.getServiceDescriptor(),
          LockGrpc.getServiceDescriptor(),
          ElectionGrpc.getServiceDescriptor());

  /** The methods that need no recipe, grouped by the reason. */
  private static final Map<String, List<String>> BOUNDED =
      Map.of(
          "keeps nothing of the request, and has a response of a fixed size",
              List.of(
                  "Compact",
                  "Defragment",
                  "MoveLeader",
                  "Downgrade",
                  "AuthEnable",
                  "AuthDisable",
                  "AuthStatus"),
          "scans the store without copying it", List.of("Hash", "HashKV"),
          "clients can raise only 256 alarms", List.of("Alarm", "Status"),
          "returns the member list, whose size is limited",
              List.of("MemberAdd", "MemberRemove", "MemberUpdate", "MemberList", "MemberPromote"),
          "at most 1,024 passwords of 72 bytes wait for bcrypt",
              List.of("Authenticate", "UserChangePassword"),
          "refers to at most 10,000 stored names, and reserves its response",
              List.of("UserGet", "UserList", "RoleList"),
          "only removes from the users and roles",
              List.of("UserDelete", "UserRevokeRole", "RoleDelete", "RoleRevokePermission"));

  private final StoreData data;
  private final List<Transport> transports;

  public EtcdBook(Target target) {
    data = new StoreData(target.kv());
    transports =
        Stream.of(Transport.GRPC, Transport.PLAIN)
            .map(name -> new Transport(name, data, target.kv()))
            .toList();
  }

  @Override
  public Set<String> operations() {
    return SERVICES.stream()
        .flatMap(service -> service.getMethods().stream())
        .flatMap(method -> transports.stream().map(via -> via.operation(method)))
        .collect(Collectors.toSet());
  }

  @Override
  public Map<String, String> bounded() {
    Map<String, String> bounded = new HashMap<>();
    for (String operation : operations()) {
      String method = operation.substring(operation.indexOf('/') + 1);
      BOUNDED.forEach((reason, methods) -> {
        if (methods.contains(method)) {
          bounded.put(operation, reason);
        }
      });
    }
    return bounded;
  }

  @Override
  public List<Recipe> recipes() {
    List<Recipe> recipes = new ArrayList<>();
    for (Transport via : transports) {
      recipes.addAll(new KeyRecipes(via, data).all());
      recipes.addAll(new SessionRecipes(via, data).all());
      recipes.addAll(new AdminRecipes(via).all());
    }
    return recipes;
  }

  @Override
  public void fill() {
    data.putTiny(StoreData.TINY, StoreData.TINY_KEYS, 0);
    data.fillLarge();
  }

  @Override
  public void checkSmallRequest() {
    data.checkSmallRequest();
  }

  @Override
  public void checkData() {
    data.check();
  }

  @Override
  public void close() {
    data.close();
  }
}
