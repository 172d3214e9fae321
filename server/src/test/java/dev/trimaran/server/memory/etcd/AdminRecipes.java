package dev.trimaran.server.memory.etcd;

import static dev.trimaran.server.memory.etcd.StoreData.LARGE_KEYS;
import static dev.trimaran.server.memory.etcd.StoreData.VALUE;
import static dev.trimaran.server.memory.etcd.StoreData.isAccepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.auth.Permission;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthRoleAddRequest;
import dev.trimaran.raft.client.etcd.AuthRoleDeleteRequest;
import dev.trimaran.raft.client.etcd.AuthRoleGetRequest;
import dev.trimaran.raft.client.etcd.AuthRoleGrantPermissionRequest;
import dev.trimaran.raft.client.etcd.AuthUserAddRequest;
import dev.trimaran.raft.client.etcd.AuthUserDeleteRequest;
import dev.trimaran.raft.client.etcd.AuthUserGrantRoleRequest;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.SnapshotRequest;
import dev.trimaran.server.memory.model.Recipe;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The recipes for the Maintenance and Auth services. */
record AdminRecipes(Transport via) {

  List<Recipe> all() {
    return List.of(
        via.recipe(
            "snapshot downloads",
            client -> Transport.mayRejectUnlessAlone(client, () -> download(client == 0)),
            MaintenanceGrpc.getSnapshotMethod()),
        via.recipe(
            "users with large permissions",
            this::grant,
            AuthGrpc.getRoleAddMethod(),
            AuthGrpc.getUserAddMethod(),
            AuthGrpc.getUserGrantRoleMethod(),
            AuthGrpc.getRoleGrantPermissionMethod(),
            AuthGrpc.getRoleGetMethod()));
  }

  private void download(boolean readsAll) {
    try (var download =
        via.open(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance())) {
      long remaining = download.next().getRemainingBytes();
      assertThat(remaining).isGreaterThan((long) LARGE_KEYS * VALUE.size());
      if (readsAll) {
        assertThat(
                Stream.generate(download::poll)
                    .takeWhile(Objects::nonNull)
                    .mapToLong(chunk -> chunk.getBlob().size())
                    .sum())
            .isGreaterThan(remaining);
      }
    }
  }

  private void grant(int client) {
    String name = client + "n".repeat(1000);
    StoreData.write(() ->
        via.call(
            AuthGrpc.getRoleAddMethod(), AuthRoleAddRequest.newBuilder().setName(name).build()));
    var user = AuthUserAddRequest.newBuilder().setName(name);
    user.getOptionsBuilder().setNoPassword(true);
    StoreData.write(() -> via.call(AuthGrpc.getUserAddMethod(), user.build()));
    StoreData.write(() ->
        via.call(
            AuthGrpc.getUserGrantRoleMethod(),
            AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build()));
    int granted = 0;
    for (int i = 0; i < 7; i++) {
      var grant =
          AuthRoleGrantPermissionRequest.newBuilder()
              .setName(name)
              .setPerm(Permission.newBuilder().setKey(VALUE.substring(i)))
              .build();
      if (isAccepted(() -> via.call(AuthGrpc.getRoleGrantPermissionMethod(), grant))) {
        granted++;
      }
    }
    assertThat(granted > 0 || client > 0).isTrue();
    assertThat(
            via.call(
                    AuthGrpc.getRoleGetMethod(),
                    AuthRoleGetRequest.newBuilder().setRole(name).build())
                .getPermCount())
        .isEqualTo(granted);
    via.call(
        AuthGrpc.getRoleDeleteMethod(), AuthRoleDeleteRequest.newBuilder().setRole(name).build());
    via.call(
        AuthGrpc.getUserDeleteMethod(), AuthUserDeleteRequest.newBuilder().setName(name).build());
  }
}
