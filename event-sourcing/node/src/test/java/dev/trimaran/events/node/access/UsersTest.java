package dev.trimaran.events.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.client.users.CreateReq;
import dev.trimaran.events.client.users.CreateResp;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.NodeOnFiles;
import dev.trimaran.events.node.api.SilentObserver;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.testsupport.Await;
import io.grpc.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests user accounts on nodes with different settings. */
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
    assertThat(configured.withOtherPassword()).isEmpty();
    assertThat(users(Map.of("admin", "own")).withOtherPassword()).isEmpty();
    assertThat(users(Map.of("admin", "changed")).withOtherPassword()).containsExactly("admin");
    assertThat(password(plain, "ops")).isEqualTo(PasswordHash.DUMMY);
    users(Map.of("ops", "later")).storeReplacedPasswords();
    assertThat(password(plain, "ops")).isNotEqualTo(PasswordHash.DUMMY);
  }

  @Test
  void anAccountWithAHugeFullNameIsReadWithoutTheName() {
    var user = new User("ann", "x".repeat(2 << 20), List.of("a"), true, PasswordHash.DUMMY, 0);
    assertThat(UserDocument.read(UserDocument.write(user), 0))
        .isEqualTo(user.with("", user.groups()));
  }

  @Test
  void rejectsAFullNameAboveTheLimit() {
    var memory = new CallMemory(running.node().memory(), running.real().world().clock());
    var service = new UsersService(users(Map.of()), memory);
    var request = CreateReq.newBuilder();
    request
        .getOptionsBuilder()
        .setLoginName("ann")
        .setPassword("secret")
        .setFullName("x".repeat(UsersService.MAX_FULL_NAME_LENGTH + 1));
    var failure = new CompletableFuture<Throwable>();
    var client =
        new SilentObserver<CreateResp>() {
          @Override
          public void onError(Throwable error) {
            failure.complete(error);
          }
        };
    Identity.of(new User("root", "", List.of(Identity.ADMINS), false, PasswordHash.DUMMY, 0))
        .attachTo(Context.ROOT)
        .run(() -> service.create(request.build(), client));

    Await.until("the call fails", failure::isDone);
    assertThat(failure.join()).hasMessageContainingAll("INVALID_ARGUMENT", "full name");
  }

  @Test
  void rejectsAPasswordCheckWhileTooManyAreWaiting() {
    var hashing = new Semaphore(0);
    for (int i = 0; i < Authenticator.MAX_WAITING_HASHES; i++) {
      Thread.startVirtualThread(hashing::acquireUninterruptibly);
    }
    try {
      Await.until(
          "all threads wait", () -> hashing.getQueueLength() == Authenticator.MAX_WAITING_HASHES);
      var authenticator = new Authenticator(users(Map.of()), hashing);
      String header = "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(UTF_8));
      assertThatThrownBy(() -> authenticator.identify(header))
          .hasMessageContainingAll("UNAVAILABLE", "waiting to be checked");
    } finally {
      hashing.release(Authenticator.MAX_WAITING_HASHES);
    }
  }
}
