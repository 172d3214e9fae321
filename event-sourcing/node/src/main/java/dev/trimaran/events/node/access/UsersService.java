package dev.trimaran.events.node.access;

import com.google.protobuf.Message;
import dev.trimaran.events.client.users.ChangePasswordReq;
import dev.trimaran.events.client.users.ChangePasswordResp;
import dev.trimaran.events.client.users.CreateReq;
import dev.trimaran.events.client.users.CreateResp;
import dev.trimaran.events.client.users.DeleteReq;
import dev.trimaran.events.client.users.DeleteResp;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.DetailsResp;
import dev.trimaran.events.client.users.DisableReq;
import dev.trimaran.events.client.users.DisableResp;
import dev.trimaran.events.client.users.EnableReq;
import dev.trimaran.events.client.users.EnableResp;
import dev.trimaran.events.client.users.ResetPasswordReq;
import dev.trimaran.events.client.users.ResetPasswordResp;
import dev.trimaran.events.client.users.UpdateReq;
import dev.trimaran.events.client.users.UpdateResp;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.events.node.model.Ticks;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * The user management service. Only administrators can manage users. Other users can view their own
 * account and change their own password.
 */
final class UsersService extends UsersGrpc.UsersImplBase {

  static final int MAX_LOGIN_LENGTH = 256;
  static final int MAX_PASSWORD_LENGTH = 1_024;
  static final int MAX_GROUPS = 1_000;
  static final int MAX_FULL_NAME_LENGTH = 65_536;

  /** An account exists as a request, as objects, as JSON text, as an event and as a command. */
  private static final long COPIES = 6;

  private static final String UPDATED = "$UserUpdated";
  static final String PASSWORD_CHANGED = "$PasswordChanged";

  private final Users users;
  private final CallMemory memory;

  UsersService(Users users, CallMemory memory) {
    this.memory = memory;
    this.users = users;
  }

  /** The operation that a call performs. */
  @FunctionalInterface
  private interface Work {
    void run() throws IOException;
  }

  private <R> void respond(
      Message request, String login, StreamObserver<R> observer, R response, Work work) {
    Identity identity = Identity.current();
    Replies.inBackground(
        () -> claim(request),
        observer::onError,
        () -> {
          try {
            if (!identity.isAdmin()) {
              throw Failures.accessDenied(identity.name() + " may not change users");
            }
            rewrite(login, work);
            observer.onNext(response);
            observer.onCompleted();
          } catch (IOException | RuntimeException e) {
            observer.onError(Failures.of(e));
          }
        });
  }

  @Override
  public void create(CreateReq request, StreamObserver<CreateResp> observer) {
    CreateReq.Options options = request.getOptions();
    respond(
        request,
        request.getOptions().getLoginName(),
        observer,
        CreateResp.getDefaultInstance(),
        () -> {
          String login = login(options.getLoginName());
          users.create(
              new User(
                  login,
                  fullName(options.getFullName()),
                  groups(options.getGroupsList()),
                  false,
                  hash(options.getLoginName(), options.getPassword()),
                  0));
        });
  }

  @Override
  public void update(UpdateReq request, StreamObserver<UpdateResp> observer) {
    UpdateReq.Options options = request.getOptions();
    respond(
        request,
        request.getOptions().getLoginName(),
        observer,
        UpdateResp.getDefaultInstance(),
        () -> {
          List<String> groups = groups(options.getGroupsList());
          String password = options.getPassword();
          PasswordHash hash = password.isEmpty() ? null : hash(options.getLoginName(), password);
          users.change(
              login(options.getLoginName()),
              UPDATED,
              user -> {
                User changed = user.with(fullName(options.getFullName()), groups);
                return hash == null ? changed : changed.withPassword(hash);
              });
        });
  }

  @Override
  public void delete(DeleteReq request, StreamObserver<DeleteResp> observer) {
    respond(
        request,
        request.getOptions().getLoginName(),
        observer,
        DeleteResp.getDefaultInstance(),
        () -> users.delete(login(request.getOptions().getLoginName())));
  }

  @Override
  public void disable(DisableReq request, StreamObserver<DisableResp> observer) {
    respond(
        request,
        request.getOptions().getLoginName(),
        observer,
        DisableResp.getDefaultInstance(),
        () ->
            users.change(
                login(request.getOptions().getLoginName()),
                UPDATED,
                user -> user.withDisabled(true)));
  }

  @Override
  public void enable(EnableReq request, StreamObserver<EnableResp> observer) {
    respond(
        request,
        request.getOptions().getLoginName(),
        observer,
        EnableResp.getDefaultInstance(),
        () ->
            users.change(
                login(request.getOptions().getLoginName()),
                UPDATED,
                user -> user.withDisabled(false)));
  }

  @Override
  public void resetPassword(ResetPasswordReq request, StreamObserver<ResetPasswordResp> observer) {
    ResetPasswordReq.Options options = request.getOptions();
    respond(
        request,
        request.getOptions().getLoginName(),
        observer,
        ResetPasswordResp.getDefaultInstance(),
        () -> {
          PasswordHash hash = hash(options.getLoginName(), options.getNewPassword());
          users.change(
              login(options.getLoginName()), PASSWORD_CHANGED, user -> user.withPassword(hash));
        });
  }

  @Override
  public void changePassword(
      ChangePasswordReq request, StreamObserver<ChangePasswordResp> observer) {
    ChangePasswordReq.Options options = request.getOptions();
    Identity identity = Identity.current();
    Replies.inBackground(
        () -> claim(request),
        observer::onError,
        () -> {
          try {
            String login = login(options.getLoginName());
            if (!identity.isAdmin() && !login.equals(identity.login())) {
              throw Failures.accessDenied(
                  identity.name() + " may not change another user's password");
            }
            PasswordHash hash = hash(options.getLoginName(), options.getNewPassword());
            rewrite(
                login,
                () ->
                    users.change(
                        login,
                        PASSWORD_CHANGED,
                        user -> {
                          if (!user.password().matches(options.getCurrentPassword())) {
                            throw Failures.accessDenied("the current password is wrong");
                          }
                          return user.withPassword(hash);
                        }));
            observer.onNext(ChangePasswordResp.getDefaultInstance());
            observer.onCompleted();
          } catch (IOException | RuntimeException e) {
            observer.onError(Failures.of(e));
          }
        });
  }

  @Override
  public void details(DetailsReq request, StreamObserver<DetailsResp> observer) {
    String login = request.getOptions().getLoginName();
    Identity identity = Identity.current();
    var out = new MeteredSender<>(observer, memory);
    Replies.inBackground(
        () -> memory.subscriber(2L * login.length()),
        out::fail,
        () -> {
          try (Claim list = memory.pages().newClaim()) {
            if (!identity.isAdmin() && !login.equals(identity.login())) {
              throw Failures.accessDenied(identity.name() + " may not view other users");
            }
            if (login.isEmpty()) {
              for (String each :
                  list.read(
                      1, _ -> users.logins(), logins -> ReadMeter.usedBytes(), out::isCancelled)) {
                out.awaitReady(list);
                send(each, out);
              }
            } else if (!send(login, out)) {
              throw Failures.userNotFound(login);
            }
            out.complete();
          } catch (IOException | InterruptedException | RuntimeException e) {
            out.fail(e);
          }
        });
  }

  /** Sends an account, and returns whether it exists. */
  private boolean send(String login, MeteredSender<DetailsResp> out)
      throws IOException, InterruptedException {
    try (Claim account = memory.targets().newClaim()) {
      User user =
          account
              .read(
                  1,
                  _ -> users.find(login),
                  found -> found.user() == null ? 0 : found.user().heapBytes(),
                  out::isCancelled)
              .user();
      if (user != null) {
        DetailsResp response = details(user);
        out.send(response, response.getSerializedSize());
      }
      return user != null;
    }
  }

  /** Reserves memory for the stored account, which can be much larger than the request. */
  private void rewrite(String login, Work work) throws IOException {
    User stored = users.find(login(login)).user();
    try (Claim _ = memory.deletion(stored == null ? 0 : COPIES / 2 * stored.heapBytes())) {
      work.run();
    }
  }

  private Claim claim(Message request) {
    long bytes = COPIES * request.getSerializedSize();
    return request instanceof DeleteReq ? memory.deletion(bytes) : memory.task(bytes);
  }

  private static String fullName(String name) {
    if (name.length() > MAX_FULL_NAME_LENGTH) {
      throw Failures.invalid(
          "a full name may have at most " + MAX_FULL_NAME_LENGTH + " characters");
    }
    return name;
  }

  private static DetailsResp details(User user) {
    return DetailsResp.newBuilder()
        .setUserDetails(
            DetailsResp.UserDetails.newBuilder()
                .setLoginName(user.login())
                .setFullName(user.fullName())
                .addAllGroups(user.groups())
                .setDisabled(user.disabled())
                .setLastUpdated(
                    DetailsResp.UserDetails.DateTime.newBuilder()
                        .setTicksSinceEpoch(Ticks.ofMillis(user.updated()))))
        .build();
  }

  private static String login(String login) {
    if (login.isEmpty()
        || login.length() > MAX_LOGIN_LENGTH
        || login.chars().anyMatch(c -> c <= ' ' || c == ':' || c == 0x7f)) {
      throw Failures.invalid(
          "a login must have 1 to "
              + MAX_LOGIN_LENGTH
              + " characters and must not contain spaces, control characters or colons");
    }
    if (login.startsWith("$")) {
      throw Failures.invalid("a login must not start with $, which is reserved for system roles");
    }
    return login;
  }

  private PasswordHash hash(String login, String password) {
    if (password.isEmpty() || password.length() > MAX_PASSWORD_LENGTH) {
      throw Failures.invalid("a password must have 1 to " + MAX_PASSWORD_LENGTH + " characters");
    }
    if (password.equals(Users.DEFAULT_PASSWORD) && users.forbidsDefaultPassword(login)) {
      throw Failures.invalid(
          login
              + " cannot have the default password, because this node is configured to"
              + " replace it; choose another password");
    }
    return PasswordHash.of(password);
  }

  private static List<String> groups(List<String> groups) {
    if (groups.size() > MAX_GROUPS
        || groups.stream().anyMatch(g -> g.isEmpty() || g.length() > MAX_LOGIN_LENGTH)) {
      throw Failures.invalid(
          String.format(
              Locale.ROOT,
              "a user can be in at most %d groups, and each group name must have 1 to %d"
                  + " characters",
              MAX_GROUPS,
              MAX_LOGIN_LENGTH));
    }
    return groups;
  }
}
