package dev.trimaran.raft.kv.api.auth;

import static dev.trimaran.raft.kv.api.AuthClient.BAD_TOKEN;
import static dev.trimaran.raft.kv.api.AuthClient.NO_USER;
import static dev.trimaran.raft.kv.api.AuthClient.OK;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.api.AuthClient;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.config.AuthConfig;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.RevisionBump;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Passwords, tokens and the initial root user. */
class LoginTest {

  private static final String FAILED =
      "INVALID_ARGUMENT etcdserver: authentication failed, invalid user ID or password";
  private static final String READ = "key: 'a'";

  /** The hash of "U*U", as computed by libxcrypt. */
  private static final String FOREIGN_HASH =
      "$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW";

  private ApiFixture fixture;
  private AuthClient anonymous;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
    anonymous = AuthClient.anonymous(fixture);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void failedLoginsLookAlikeAndNoLoginWritesToTheLog() {
    AuthClient root = AuthClient.enable(fixture);
    root.call("UserAdd", "name: 'certificate' options {no_password: true}");
    long applied = fixture.node.applied();
    for (String name : List.of("root", "nobody", "certificate", "")) {
      assertThat(anonymous.outcome("Authenticate", "name: '" + name + "'")).isEqualTo(FAILED);
    }
    anonymous.with("token", "expired").token("root", "root");
    assertThat(fixture.node.applied()).isEqualTo(applied);
  }

  @Test
  void aLoginSeesAPasswordChangeThatTheNodeHasNotApplied() {
    AuthClient.enable(fixture);
    byte[] change = KvCommand.auth(new AuthChange.ChangePassword("root", FOREIGN_HASH));
    fixture.node.committed(KvCommand.asUser(Authorizer.ROOT, change));
    assertThat(anonymous.outcome("Authenticate", "name: 'root' password: 'root'"))
        .isEqualTo(FAILED);
  }

  @Test
  void passwordsAreValidatedAndMayArriveHashed() {
    AuthClient root = AuthClient.enable(fixture);
    String hashed =
        " hashedPassword: '" + Base64.getEncoder().encodeToString(FOREIGN_HASH.getBytes(US_ASCII));
    root.call("UserAdd", "name: 'u'" + hashed + "'");
    anonymous.token("u", "U*U");
    assertThat(root.outcome("UserChangePassword", "name: 'u' password: 'p'" + hashed + "'"))
        .contains("both password and hashedPassword");
    assertThat(root.outcome("UserChangePassword", "name: 'u' hashedPassword: 'cGxhaW4='"))
        .startsWith("INVALID_ARGUMENT trimaran: hashedPassword must be");
    String longest = "x".repeat(AuthConfig.MAX_PASSWORD_BYTES);
    assertThat(root.outcome("UserChangePassword", "name: 'u' password: 'x" + longest + "'"))
        .isEqualTo("INVALID_ARGUMENT bcrypt: password length exceeds 72 bytes");
    root.call("UserChangePassword", "name: 'u' password: '" + longest + "'");
    anonymous.token("u", longest + "ignored, as in etcd 3.4");
  }

  @Test
  void aTokenIsAcceptedInEitherHeaderAndOnlyUnaltered() {
    AuthClient.enable(fixture);
    String token = anonymous.token("root", "root");
    assertThat(anonymous.with("authorization", token).outcome("Range", READ)).isEqualTo(OK);
    assertThat(anonymous.with("authorization", "bearer " + token).outcome("Range", READ))
        .isEqualTo(OK);
    assertThat(anonymous.with("token", "").outcome("Range", READ)).isEqualTo(NO_USER);
    byte[] key = fixture.machine.reader().auth().tokenKey().toByteArray();
    byte[] bytes = Base64.getUrlDecoder().decode(token);
    for (int i = 0; i < bytes.length; i++) {
      byte[] altered = bytes.clone();
      altered[i] ^= 1;
      Token parsed = Token.parse(Base64.getUrlEncoder().encodeToString(altered));
      assertThat(parsed == null || !parsed.isSignedWith(key)).as("byte %s", i).isTrue();
    }
    String foreign = Token.issue("root", 99, System.currentTimeMillis(), new byte[32]);
    for (String invalid : List.of("not base64!", "AAAA", foreign)) {
      assertThat(anonymous.with("token", invalid).outcome("Range", READ)).isEqualTo(BAD_TOKEN);
    }
  }

  @Test
  void aTokenExpiresOnlyWhenIdle() {
    AuthClient used = AuthClient.enable(fixture);
    AuthClient unused = used.addUser("idle");
    for (int i = 0; i < 3; i++) {
      fixture.pass(Duration.ofMinutes(4));
      assertThat(used.outcome("Status", "")).isEqualTo(OK);
    }
    assertThat(unused.outcome("Status", "")).isEqualTo(BAD_TOKEN);
    fixture.pass(Duration.ofMinutes(6));
    assertThat(used.outcome("Status", "")).isEqualTo(BAD_TOKEN);
  }

  @Test
  void onlyTheUsersOwnPasswordChangeOrDeletionInvalidatesAToken() {
    AuthClient root = AuthClient.enable(fixture);
    AuthClient alice = root.addUser("alice");
    AuthClient bob = root.addUser("bob");
    root.call("UserChangePassword", "name: 'bob' password: 'new'");
    assertThat(alice.outcome("Status", "")).isEqualTo(OK);
    assertThat(bob.outcome("Status", "")).isEqualTo(BAD_TOKEN);
    root.call("UserDelete", "name: 'alice'");
    root.call("UserAdd", "name: 'alice' password: 'alice'");
    assertThat(alice.outcome("Status", "")).isEqualTo(BAD_TOKEN);
    root.call("AuthDisable", "");
    assertThat(alice.outcome("Put", READ)).isEqualTo(OK);
    anonymous.call("AuthEnable", "");
    assertThat(root.outcome("Status", "")).isEqualTo(BAD_TOKEN);
  }

  @Test
  void aLaggingNodeMustCatchUpToValidateANewerToken() {
    ByteString key = Passwords.newTokenKey();
    fixture.node.committed(KvCommand.auth(new AuthChange.AddUser("root", FOREIGN_HASH)));
    fixture.node.committed(KvCommand.auth(new AuthChange.GrantRole("root", "root")));
    fixture.node.readIndex().join();
    // Enabling authentication does not raise the revision.
    long revision = fixture.machine.reader().auth().revision();
    AuthClient root =
        anonymous.with(
            "token", Token.issue("root", revision, System.currentTimeMillis(), key.toByteArray()));
    fixture.node.fail(RaftException.Reason.TIMEOUT);
    assertThat(root.outcome("Status", "")).isEqualTo("UNAVAILABLE etcdserver: request timed out");
    fixture.node.fail((RaftException.Reason) null);
    fixture.node.committed(KvCommand.auth(new AuthChange.Enable(key)));
    assertThat(root.outcome("Range", READ)).isEqualTo(OK);
  }

  @Test
  void theFirstLoginAfterARecoveryCreatesATokenKey() {
    AuthClient before = AuthClient.enable(fixture);
    fixture.node.propose(KvCommand.raiseRevision(RevisionBump.by(10))).join();
    assertThat(before.outcome("Status", "")).isEqualTo(BAD_TOKEN);
    assertThat(anonymous.login("root", "root").outcome("Status", "")).isEqualTo(OK);
  }

  @Test
  void theFirstRoleNeedsNoReportFromTheFounders() {
    assertThat(fixture.membership.list().members()).noneMatch(ClusterMember::hasStarted);
    assertThat(anonymous.outcome("RoleAdd", "name: 'r'")).isEqualTo(OK);
  }

  @Test
  void theInitialRootPasswordEnablesAuthenticationAndIsAppliedOnce() throws Exception {
    var commit = new CompletableFuture<Void>();
    try (var secured =
        new ApiFixture(
            KvLimits.DEFAULT,
            Optional.of("first"),
            new HistoryRetention.All(),
            node -> node.commit = commit)) {
      AuthClient client = AuthClient.anonymous(secured);
      for (String method : List.of("Range", "UserAdd", "Authenticate", "Watch")) {
        assertThat(client.outcome(method, ""))
            .startsWith("UNAVAILABLE trimaran: node unavailable: waiting for");
      }
      assertThat(secured.api.auth().ready()).isNotDone();
      commit.complete(null);
      secured.api.auth().ready().get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      assertThat(client.outcome("Range", READ)).isEqualTo(NO_USER);
      client.login(AuthState.ROOT, "first").call("AuthDisable", "");
      assertThat(secured.api.auth().isRequired()).isFalse();
      assertThat(client.outcome("Range", READ)).isEqualTo(OK);
    }
  }

  @Test
  void hashingIsBoundedAndSkipsCanceledRequests() {
    var started = new CompletableFuture<Boolean>();
    var release = new CompletableFuture<Boolean>();
    try (var passwords = new Passwords(AuthConfig.MIN_BCRYPT_COST, 1, 1)) {
      // An unknown user takes a thread of the pool like any other.
      var unknown =
          passwords.matches(ByteString.EMPTY, "", () -> started.complete(true) && release.join());
      started.join();
      var cancelled = passwords.hash(ByteString.EMPTY, () -> true);
      assertThatThrownBy(passwords.hash(ByteString.EMPTY, () -> false)::join)
          .hasMessageContaining("too many requests");
      release.complete(false);
      assertThat(unknown.join()).isFalse();
      assertThatThrownBy(cancelled::join).hasMessageContaining("CANCELLED");
    }
  }

  @Test
  void usingATokenDoesNotExtendItsTtlWhenTheTokenTableIsFull() {
    var seconds = new AtomicLong();
    Clock clock =
        new Clock() {
          @Override
          public long nanoTime() {
            return TimeUnit.SECONDS.toNanos(seconds.get());
          }

          @Override
          public long currentTimeMillis() {
            return TimeUnit.SECONDS.toMillis(seconds.get());
          }
        };
    var expiry = new TokenExpiry(clock, Duration.ofSeconds(10), 1);
    seconds.set(8);
    assertThat(expiry.use(issued("recorded", 0)) && expiry.use(issued("other", 0))).isTrue();
    seconds.set(16);
    assertThat(expiry.use(issued("recorded", 0))).isTrue();
    assertThat(expiry.use(issued("other", 0))).isFalse();
    seconds.set(30);
    expiry.removeExpired();
    assertThat(expiry.use(issued("recorded", 0))).isFalse();
    assertThat(expiry.use(issued("next", 22_000))).isTrue();
    seconds.set(38);
    assertThat(expiry.use(issued("next", 22_000))).isTrue();
    assertThat(expiry.use(issued("from a node that is slightly ahead", 40_000))).isTrue();
    assertThat(expiry.use(issued("from before the clock was set back", 3_600_000))).isFalse();
  }

  private static Token issued(String user, long millis) {
    return Objects.requireNonNull(Token.parse(Token.issue(user, 1, millis, new byte[32])));
  }

  @Test
  void checksHashesOfEveryBcryptVersion() {
    try (var passwords = new Passwords(4)) {
      for (String version : List.of("$2$", "$2a$", "$2b$", "$2x$", "$2y$")) {
        String hash = FOREIGN_HASH.replace("$2a$", version);
        assertThat(passwords.matches(ByteString.copyFromUtf8("U*U"), hash, () -> false).join())
            .as(version)
            .isTrue();
        assertThat(passwords.matches(ByteString.EMPTY, hash, () -> false).join()).isFalse();
      }
    }
  }
}
