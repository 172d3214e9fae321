package dev.trimaran.operations.local.security;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.GrpcLogin;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.client.retry.Retry;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.operations.connection.kv.KvConnection;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.raft.client.KvException;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Checks the logins of a secure cluster whose nodes are ready. The nodes apply the password files
 * themselves, so an interrupted {@code up} leaves no default password.
 *
 * <p>A node applies a password file only to a user who has no password yet, or the default one. The
 * users of a restored or converted cluster keep their passwords, and this class reports that.
 */
public final class LoginSetup {

  private static final String DEFAULT_PASSWORD = "changeit";
  private static final String ADMIN_USER = LocalCredentials.EVENTS_USER;
  private static final String OPS_USER = "ops";

  /** A path of the event store that requires a login. */
  private static final String PROTECTED_PATH = "/stats";

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final Retry POLL = Retry.every(Duration.ofMillis(200));

  private final LocalCredentials files;
  private final Consumer<String> notes;
  private final Retry.Attempts attempts;

  private LoginSetup(LocalCredentials files, Consumer<String> notes, Duration timeout) {
    this.files = files;
    this.notes = notes;
    this.attempts = POLL.within(timeout).start();
  }

  /**
   * Checks the logins, if the cluster is secure and no earlier start has done so.
   *
   * @param hadData whether the cluster existed before this command, and so may have had users
   */
  public static void complete(
      WritableDirectory cluster, boolean hadData, Duration timeout, ProgressListener progress)
      throws IOException, InterruptedException {
    LocalCredentials files = cluster.credentials().orElse(null);
    if (files == null || Files.exists(cluster.loginsMark())) {
      return;
    }
    List<Member> members = cluster.requireMembers().raftMembers();
    LoginSetup logins = new LoginSetup(files, progress::note, timeout);
    if (hadData) {
      logins.checkStore(members.getFirst());
    }
    if (members.getFirst().eventsPort() == 0 || logins.checkEventStore(members.getFirst())) {
      WritableDirectory.setMark(cluster.loginsMark(), true);
    }
  }

  /**
   * Checks the passwords of {@code admin} and {@code ops}. Every login makes the node compute a
   * slow hash, so only one node is asked.
   *
   * @return false if {@code admin} has a password that the CLI does not know
   */
  private boolean checkEventStore(Member member) throws InterruptedException {
    // A node that an earlier release has started was not given the password of ops.
    await(member, () -> !accepts(member, OPS_USER, DEFAULT_PASSWORD));
    var isKnown = new AtomicBoolean();
    await(
        member,
        () -> {
          isKnown.set(
              accepts(member, ADMIN_USER, files.read(Password.EVENTS))
                  || accepts(member, ADMIN_USER, files.line(Password.EVENTS)));
          return true;
        });
    if (!isKnown.get()) {
      notes.accept(
          "trimaran: the event store's user admin has another password than the one in "
              + files.file(Password.EVENTS)
              + "; write that password into the file and run trimaran up again");
    }
    return isKnown.get();
  }

  private boolean accepts(Member member, String user, String password) throws IOException {
    Credentials login = files.certificateOnly().withLogin(user, password);
    var http = new HttpConnection(member.events(), login, REQUEST_TIMEOUT);
    int status = http.get(PROTECTED_PATH).statusCode();
    if (status >= HTTP_INTERNAL_ERROR) {
      throw new IOException(http.address(PROTECTED_PATH) + " returned " + status);
    }
    return status != HTTP_UNAUTHORIZED;
  }

  /** Reports if the users that the key-value store already had prevent the generated login. */
  private void checkStore(Member member) throws InterruptedException {
    var config =
        new ServiceConfig(List.of(member.client()), files.certificateOnly(), REQUEST_TIMEOUT);
    await(member, () -> checkRoot(new KvConnection(config)));
  }

  private boolean checkRoot(KvConnection store) throws IOException, InterruptedException {
    Credentials root =
        files.certificateOnly().withLogin(LocalCredentials.KV_USER, files.read(Password.KV));
    try {
      String token = store.onOneNode(channel -> GrpcLogin.token(channel, root, REQUEST_TIMEOUT));
      if (token.isEmpty()) {
        notes.accept(
            "trimaran: the key-value store has had users before, and its authentication is off, so"
                + " every client certificate has full access; turn it on with etcdctl auth enable");
      }
    } catch (KvException e) {
      if (e.code() != Status.Code.INVALID_ARGUMENT) {
        throw e;
      }
      notes.accept(
          "trimaran: the key-value store's user root keeps the password that it had, which is not"
              + " the one in "
              + files.file(Password.KV));
    }
    return true;
  }

  private void await(Member member, Retry.Work<Boolean, IOException> step)
      throws InterruptedException {
    while (true) {
      String reason = "a default password still works";
      try {
        if (step.run()) {
          return;
        }
      } catch (IOException | KvException e) {
        reason = Failures.reason(e);
      }
      if (!attempts.pause()) {
        throw TrimaranException.failed(
            "NOT_SECURED",
            "the passwords are not yet in effect on " + member.name() + ": " + reason,
            "the nodes are still running; check trimaran logs "
                + member.name()
                + ", and run trimaran down and trimaran up");
      }
    }
  }
}
