package dev.trimaran.events.node.access;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.NodeOnFiles;
import dev.trimaran.raft.node.RaftNodeConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts as nodes with different settings see them. */
final class UsersTest {
  private NodeOnFiles running;
  private final SeededRandomness ids = new SeededRandomness(1);

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    var id = new NodeId(1);
    running =
        NodeOnFiles.start(
            directory,
            EventNodeConfig.of(
                RaftNodeConfig.of(id, 9, Set.of(id)),
                new EventLimits(1 << 10, 1 << 20, 100, 100, 8, 100)));
  }

  @AfterEach
  void stop() {
    running.close();
  }

  private Users users(Map<String, String> passwords) {
    return new Users(
        running.node().reader(),
        running.node().writer(),
        running.real().world().clock(),
        ids,
        passwords,
        running.node().memory());
  }

  @Test
  void aConcurrentChangeDoesNotRestoreADeletedUser() throws IOException {
    Users users = users(Map.of("admin", "own"));
    users.create(new User("ann", "", List.of(), false, PasswordHash.DUMMY, 0));
    for (String login : List.of("ann", "ops")) {
      assertThatThrownBy(() -> users.change(login, "$UserUpdated", user -> deleted(users, user)))
          .hasMessageContaining("modified concurrently");
      assertThat(users.find(login).user()).isNull();
    }
  }

  private static User deleted(Users users, User user) {
    try {
      users.delete(user.login());
      return user;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static PasswordHash password(Users users, String login) throws IOException {
    return requireNonNull(users.find(login).user()).password();
  }

  @Test
  @Tag("slow")
  void configuredPasswordsApplyBeforeTheyAreStored() throws IOException {
    Users plain = users(Map.of());
    plain.change("ops", "$UserUpdated", user -> user.with("Operations", user.groups()));
    Users configured = users(Map.of("admin", "own"));
    assertThat(password(configured, "admin").matches("own")).isTrue();
    assertThat(password(configured, "ops")).isEqualTo(PasswordHash.DUMMY);

    configured.storeReplacedPasswords();
    assertThat(password(plain, "ops")).isEqualTo(PasswordHash.DUMMY);
    users(Map.of("ops", "later")).storeReplacedPasswords();
    assertThat(password(plain, "ops")).isNotEqualTo(PasswordHash.DUMMY);
  }
}
