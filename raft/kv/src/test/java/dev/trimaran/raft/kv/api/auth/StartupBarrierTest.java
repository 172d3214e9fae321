package dev.trimaran.raft.kv.api.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.api.AuthClient;
import dev.trimaran.raft.kv.api.LocalNode;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.node.RaftException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node that has started with the users of an old snapshot, or without any. */
class StartupBarrierTest {

  private static final ByteString TOKEN_KEY =
      ByteString.copyFrom(new byte[AuthState.TOKEN_KEY_BYTES]);
  private static final AuthChange ENABLE =
      new AuthChange.InitRoot("$2a$04$" + ".".repeat(53), TOKEN_KEY);
  private static final String LOCAL_READ = "key: 'k' serializable: true";
  private static final String CATCHING_UP = "UNAVAILABLE " + AuthGuard.CATCHING_UP.getDescription();

  private static byte[] asRoot(AuthChange change) {
    return KvCommand.asUser(Authorizer.ROOT, KvCommand.auth(change));
  }

  private static ApiFixture startWithoutLeader(AuthChange... snapshot) throws IOException {
    return new ApiFixture(
        KvLimits.DEFAULT,
        Optional.empty(),
        new HistoryRetention.All(),
        node -> {
          List.of(snapshot).forEach(change -> node.propose(asRoot(change)).join());
          node.lead(null);
          node.fail(RaftException.Reason.NO_LEADER);
        });
  }

  private static AuthClient withToken(ApiFixture fixture, String user) {
    long revision = fixture.machine.reader().auth().revision();
    return AuthClient.anonymous(fixture)
        .with(
            "token",
            Token.issue(user, revision, System.currentTimeMillis(), TOKEN_KEY.toByteArray()));
  }

  @Test
  void aNodeWithoutUsersServesOnlyDiagnosticsUntilItHasCaughtUp() throws IOException {
    try (ApiFixture fixture = startWithoutLeader()) {
      AuthClient client = AuthClient.anonymous(fixture);
      assertThat(client.outcome("Range", LOCAL_READ)).isEqualTo(CATCHING_UP);
      for (String method :
          List.of(
              "Watch", "Txn", "LeaseKeepAlive", "LeaseLeases", "Snapshot", "HashKV", "Observe")) {
        assertThat(client.outcome(method, "")).as(method).isEqualTo(CATCHING_UP);
      }
      assertThat(KvException.of(AuthGuard.CATCHING_UP, false).mayRetry()).isTrue();
      assertThat(client.outcome("MemberList", "")).isEqualTo(AuthClient.OK);

      fixture.node.lead(LocalNode.OTHER);
      assertThat(client.outcome("MemberList", "")).isEqualTo(CATCHING_UP);
      assertThat(AuthClient.text(client.call("Status", ""))).contains("has not caught up");
      assertThat(fixture.api.auth().ready()).isNotDone();
    }
  }

  @Test
  void theFirstCallIsAuthorizedAgainstTheCurrentUsers() throws IOException {
    try (ApiFixture fixture =
        startWithoutLeader(
            ENABLE,
            new AuthChange.AddUser("former", ""),
            new AuthChange.GrantRole("former", "root"),
            new AuthChange.AddUser("promoted", ""))) {
      AuthClient former = withToken(fixture, "former");
      AuthClient promoted = withToken(fixture, "promoted");
      assertThat(former.outcome("Range", LOCAL_READ)).isEqualTo(CATCHING_UP);
      assertThat(promoted.outcome("Range", LOCAL_READ)).isEqualTo(CATCHING_UP);
      assertThat(AuthClient.anonymous(fixture).outcome("Status", "")).isEqualTo(CATCHING_UP);

      fixture.node.fail((RaftException.Reason) null);
      fixture.node.committed(asRoot(new AuthChange.DeleteUser("former")));
      fixture.node.committed(asRoot(new AuthChange.GrantRole("promoted", "root")));
      assertThat(promoted.open("Watch").send("create_request {key: 'k'}").next())
          .isEqualTo("created: true");
      assertThat(former.outcome("Range", LOCAL_READ)).isEqualTo(AuthClient.BAD_TOKEN);

      fixture.node.fail(RaftException.Reason.NO_LEADER);
      assertThat(promoted.outcome("Range", LOCAL_READ)).isEqualTo(AuthClient.OK);
    }
  }
}
