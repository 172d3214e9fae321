package dev.trimaran.cli.cluster;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_MULT_CHOICE;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import com.google.protobuf.Message;
import dev.trimaran.cli.cluster.Layout.Member;
import dev.trimaran.cli.cluster.LocalCredentials.Password;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.model.Failures;
import dev.trimaran.cli.transport.ClientConfigs;
import dev.trimaran.cli.transport.Credentials;
import dev.trimaran.cli.transport.EventHttpClient;
import dev.trimaran.cli.transport.Service;
import dev.trimaran.events.client.users.ResetPasswordReq;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Completes the logins of a secure cluster whose nodes are ready, so that no default password works
 * when {@code up} returns.
 *
 * <p>A node applies a password file only to a user who has no password yet, or the default one. The
 * users of a restored or converted cluster keep their passwords, and this class reports that.
 */
final class LoginSetup {

  private static final String DEFAULT_PASSWORD = "changeit";
  private static final String ADMIN_USER = LocalCredentials.EVENTS_USER;
  private static final String OPS_USER = "ops";

  /** A path of the event store that requires a login. */
  private static final String PROTECTED_PATH = "/stats";

  /** A path that succeeds once the node has applied all events, including the new passwords. */
  private static final String READY_PATH = "/health/ready";

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final long PAUSE_MILLIS = 200;

  private final LocalCredentials files;
  private final Consumer<String> notes;
  private final long deadline;

  /** Whether a node has accepted the password file of {@code admin}. */
  private boolean isAdminKnown;

  /** An attempt that is repeated until it returns true. */
  private interface Step {
    boolean isDone() throws IOException, InterruptedException;
  }

  LoginSetup(LocalCredentials files, Consumer<String> notes, Duration timeout) {
    this.files = files;
    this.notes = notes;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /**
   * Waits until {@code admin} has its password, and then sets the password of {@code ops}. Every
   * login makes the node compute a slow hash, so only one node is asked.
   *
   * @return false if {@code admin} has a password that the CLI does not know
   */
  boolean completeEventStore(List<Member> members) throws InterruptedException {
    Member first = members.getFirst();
    await(first, () -> hasOwnPassword(first) || !accepts(first, ADMIN_USER, DEFAULT_PASSWORD));
    // The node may have replaced the default password between those two logins.
    await(first, () -> hasOwnPassword(first) || reportUnknownPassword());
    if (!isAdminKnown) {
      return false;
    }
    await(first, () -> secureOps(first));
    for (Member member : members) {
      await(member, () -> status(member, READY_PATH, files.certificateOnly()) < HTTP_MULT_CHOICE);
    }
    return true;
  }

  private boolean hasOwnPassword(Member member) throws IOException, InterruptedException {
    isAdminKnown = isAdminKnown || accepts(member, ADMIN_USER, files.read(Password.EVENTS));
    return isAdminKnown;
  }

  private boolean reportUnknownPassword() {
    notes.accept(
        "trimaran: the event store's user admin has another password than the one in "
            + files.file(Password.EVENTS)
            + "; write that password into the file and run trimaran up again");
    return true;
  }

  private boolean secureOps(Member member) throws IOException, InterruptedException {
    if (accepts(member, OPS_USER, DEFAULT_PASSWORD)) {
      resetOps(member);
    }
    return true;
  }

  private boolean accepts(Member member, String user, String password)
      throws IOException, InterruptedException {
    Credentials login = files.certificateOnly().withLogin(user, password);
    return status(member, PROTECTED_PATH, login) != HTTP_UNAUTHORIZED;
  }

  private int status(Member member, String path, Credentials credentials)
      throws IOException, InterruptedException {
    try (var http = new EventHttpClient(member.events(), credentials, REQUEST_TIMEOUT)) {
      int status = http.get(path).statusCode();
      if (status >= HTTP_INTERNAL_ERROR) {
        throw new IOException(http.address(path) + " returned " + status);
      }
      return status;
    }
  }

  /** Any node takes the request, and forwards the write to the leader. */
  private void resetOps(Member member) {
    Credentials admin = files.credentials(Service.EVENTS);
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        admin.basicAuthorization());
    var options =
        ResetPasswordReq.Options.newBuilder()
            .setLoginName(OPS_USER)
            .setNewPassword(files.read(Password.EVENTS_OPS));
    ManagedChannel channel = connect(member.events());
    try {
      Message _ =
          UsersGrpc.newBlockingStub(channel)
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
              .withDeadlineAfter(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .resetPassword(ResetPasswordReq.newBuilder().setOptions(options).build());
    } finally {
      channel.shutdownNow();
    }
  }

  /** Reports if the users that the key-value store already had prevent the generated login. */
  void checkStore(Member member) throws InterruptedException {
    ManagedChannel channel = connect(member.client());
    try {
      await(member, () -> checkRoot(channel));
    } finally {
      channel.shutdownNow();
    }
  }

  private boolean checkRoot(ManagedChannel channel) {
    var request =
        AuthenticateRequest.newBuilder()
            .setName(LocalCredentials.KV_USER)
            .setPassword(files.read(Password.KV));
    try {
      Message _ =
          AuthGrpc.newBlockingStub(channel)
              .withDeadlineAfter(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .authenticate(request.build());
    } catch (StatusRuntimeException e) {
      Status.Code code = e.getStatus().getCode();
      if (code == Status.Code.FAILED_PRECONDITION) {
        notes.accept(
            "trimaran: the key-value store has had users before, and its authentication is off, so"
                + " every client certificate has full access; turn it on with etcdctl auth enable");
      } else if (code == Status.Code.INVALID_ARGUMENT) {
        notes.accept(
            "trimaran: the key-value store's user root keeps the password that it had, which is not"
                + " the one in "
                + files.file(Password.KV));
      } else {
        throw e;
      }
    }
    return true;
  }

  private ManagedChannel connect(String address) {
    return Grpc.newChannelBuilder(address, ClientConfigs.grpc(files.certificateOnly()))
        .proxyDetector(_ -> null)
        .build();
  }

  private void await(Member member, Step step) throws InterruptedException {
    while (true) {
      String reason = "a default password still works";
      try {
        if (step.isDone()) {
          return;
        }
      } catch (IOException | StatusRuntimeException e) {
        reason = Failures.reason(e);
      }
      if (System.nanoTime() >= deadline) {
        throw new CliError(
            ExitCode.FAILED,
            "NOT_SECURED",
            "the passwords are not yet in effect on " + member.name() + ": " + reason,
            "the nodes are still running; check trimaran logs "
                + member.name()
                + ", and run trimaran up again");
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
