package dev.trimaran.raft.kv.api.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.AuthDisableRequest;
import dev.trimaran.raft.client.etcd.AuthDisableResponse;
import dev.trimaran.raft.client.etcd.AuthEnableRequest;
import dev.trimaran.raft.client.etcd.AuthEnableResponse;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthRoleAddRequest;
import dev.trimaran.raft.client.etcd.AuthRoleAddResponse;
import dev.trimaran.raft.client.etcd.AuthRoleDeleteRequest;
import dev.trimaran.raft.client.etcd.AuthRoleDeleteResponse;
import dev.trimaran.raft.client.etcd.AuthRoleGetRequest;
import dev.trimaran.raft.client.etcd.AuthRoleGetResponse;
import dev.trimaran.raft.client.etcd.AuthRoleGrantPermissionRequest;
import dev.trimaran.raft.client.etcd.AuthRoleGrantPermissionResponse;
import dev.trimaran.raft.client.etcd.AuthRoleListRequest;
import dev.trimaran.raft.client.etcd.AuthRoleListResponse;
import dev.trimaran.raft.client.etcd.AuthRoleRevokePermissionRequest;
import dev.trimaran.raft.client.etcd.AuthRoleRevokePermissionResponse;
import dev.trimaran.raft.client.etcd.AuthStatusRequest;
import dev.trimaran.raft.client.etcd.AuthStatusResponse;
import dev.trimaran.raft.client.etcd.AuthUserAddRequest;
import dev.trimaran.raft.client.etcd.AuthUserAddResponse;
import dev.trimaran.raft.client.etcd.AuthUserChangePasswordRequest;
import dev.trimaran.raft.client.etcd.AuthUserChangePasswordResponse;
import dev.trimaran.raft.client.etcd.AuthUserDeleteRequest;
import dev.trimaran.raft.client.etcd.AuthUserDeleteResponse;
import dev.trimaran.raft.client.etcd.AuthUserGetRequest;
import dev.trimaran.raft.client.etcd.AuthUserGetResponse;
import dev.trimaran.raft.client.etcd.AuthUserGrantRoleRequest;
import dev.trimaran.raft.client.etcd.AuthUserGrantRoleResponse;
import dev.trimaran.raft.client.etcd.AuthUserListRequest;
import dev.trimaran.raft.client.etcd.AuthUserListResponse;
import dev.trimaran.raft.client.etcd.AuthUserRevokeRoleRequest;
import dev.trimaran.raft.client.etcd.AuthUserRevokeRoleResponse;
import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import dev.trimaran.raft.client.etcd.AuthenticateResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.quota.Quota;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthLimits;
import dev.trimaran.raft.kv.auth.AuthRole;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.AuthUser;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvResult;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Auth} service, which manages users and roles and issues tokens.
 *
 * <p>A change becomes an {@link AuthChange} in the Raft log, and the state machine checks the
 * caller's permission. A password is hashed before the change is proposed, so it never reaches the
 * log or another node (CVE-2021-28235). Queries read the auth state after the read index.
 */
final class AuthService extends AuthGrpc.AuthImplBase {

  private static final Status TWO_PASSWORDS =
      Status.INVALID_ARGUMENT.withDescription(
          "trimaran: the request has both password and hashedPassword; send only one of them");

  private static final Status EMPTY_ROOT_PASSWORD =
      Status.INVALID_ARGUMENT.withDescription(
          "trimaran: the new password of root is empty, which would lock the administrator out;"
              + " choose a password");

  private static final Status NO_ROOM =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "trimaran: the store's share of the heap has no room for more users, roles or permissions;"
              + " delete some, delete keys, or give the nodes a larger heap");

  private final ServiceContext services;
  private final Passwords passwords;
  private final Logins logins;
  private final Quota quota;

  AuthService(ServiceContext services, Passwords passwords, Logins logins, Quota quota) {
    this.quota = quota;
    this.services = services;
    this.passwords = passwords;
    this.logins = logins;
  }

  // ---- authentication

  /** While authentication is disabled, clients ignore the error and continue without a token. */
  @Override
  public void authenticate(
      AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
    reply(
        observer,
        logins
            .authenticate(request.getName(), request.getPasswordBytes(), isCancelled(observer))
            .thenApply(token ->
                AuthenticateResponse.newBuilder().setHeader(header()).setToken(token).build()));
  }

  @Override
  public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> observer) {
    query(
        observer,
        access -> null,
        state ->
            AuthStatusResponse.newBuilder()
                .setHeader(header())
                .setEnabled(state.isEnabled())
                .setAuthRevision(state.revision())
                .build());
  }

  @Override
  public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
    change(
        completedFuture(new AuthChange.Enable(Passwords.newTokenKey())),
        observer,
        header -> AuthEnableResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void authDisable(
      AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
    change(
        completedFuture(new AuthChange.Disable()),
        observer,
        header -> AuthDisableResponse.newBuilder().setHeader(header).build());
  }

  // ---- users

  /**
   * As in etcd, a password in the request is not stored if the option {@code no_password} is set.
   */
  @Override
  public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
    CompletableFuture<String> hash =
        request.getOptions().getNoPassword()
            ? completedFuture("")
            : hash(request.getPasswordBytes(), request.getHashedPassword(), observer);
    String name = request.getName();
    change(
        hash.thenApply(hashed -> new AuthChange.AddUser(name, hashed)),
        observer,
        header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void userChangePassword(
      AuthUserChangePasswordRequest request,
      StreamObserver<AuthUserChangePasswordResponse> observer) {
    String name = request.getName();
    if (name.equals(AuthState.ROOT)
        && request.getPasswordBytes().isEmpty()
        && request.getHashedPassword().isEmpty()) {
      observer.onError(EMPTY_ROOT_PASSWORD.asRuntimeException());
      return;
    }
    change(
        hash(request.getPasswordBytes(), request.getHashedPassword(), observer)
            .thenApply(hashed -> new AuthChange.ChangePassword(name, hashed)),
        observer,
        header -> AuthUserChangePasswordResponse.newBuilder().setHeader(header).build());
  }

  private CompletableFuture<String> hash(
      ByteString password, String hashedPassword, StreamObserver<?> observer) {
    if (hashedPassword.isEmpty()) {
      return passwords.hash(password, isCancelled(observer));
    }
    return password.isEmpty()
        ? Passwords.decode(hashedPassword)
        : failedFuture(TWO_PASSWORDS.asRuntimeException());
  }

  @Override
  public void userDelete(
      AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
    change(
        completedFuture(new AuthChange.DeleteUser(request.getName())),
        observer,
        header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void userGrantRole(
      AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
    change(
        completedFuture(new AuthChange.GrantRole(request.getUser(), request.getRole())),
        observer,
        header -> AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void userRevokeRole(
      AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> observer) {
    change(
        completedFuture(new AuthChange.RevokeRole(request.getName(), request.getRole())),
        observer,
        header -> AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
    query(
        observer,
        Access::checkRoot,
        state ->
            AuthUserListResponse.newBuilder()
                .setHeader(header())
                .addAllUsers(state.users().stream().map(AuthUser::name).toList())
                .build());
  }

  @Override
  public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
    boolean isOwn = Authorizer.caller().user().equals(request.getName());
    query(
        observer,
        isOwn ? Access::checkUser : Access::checkRoot,
        state -> {
          AuthUser user = state.user(request.getName());
          if (user == null) {
            throw Statuses.of(KvError.USER_NOT_FOUND);
          }
          return AuthUserGetResponse.newBuilder()
              .setHeader(header())
              .addAllRoles(user.roles())
              .build();
        });
  }

  // ---- roles

  @Override
  public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
    change(
        completedFuture(new AuthChange.AddRole(request.getName())),
        observer,
        header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleDelete(
      AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
    change(
        completedFuture(new AuthChange.DeleteRole(request.getRole())),
        observer,
        header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleGrantPermission(
      AuthRoleGrantPermissionRequest request,
      StreamObserver<AuthRoleGrantPermissionResponse> observer) {
    change(
        request.hasPerm()
            ? completedFuture(new AuthChange.GrantPermission(request.getName(), request.getPerm()))
            : failedFuture(Statuses.of(KvError.PERMISSION_NOT_GIVEN)),
        observer,
        header -> AuthRoleGrantPermissionResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleRevokePermission(
      AuthRoleRevokePermissionRequest request,
      StreamObserver<AuthRoleRevokePermissionResponse> observer) {
    change(
        completedFuture(
            new AuthChange.RevokePermission(
                request.getRole(), request.getKey(), request.getRangeEnd())),
        observer,
        header -> AuthRoleRevokePermissionResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> observer) {
    query(
        observer,
        Access::checkRoot,
        state ->
            AuthRoleListResponse.newBuilder()
                .setHeader(header())
                .addAllRoles(state.roles().stream().map(AuthRole::name).toList())
                .build());
  }

  @Override
  public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
    String name = Authorizer.caller().user();
    query(
        observer,
        access -> {
          AuthUser user = services.reader().auth().user(name);
          boolean isOwn = user != null && user.hasRole(request.getRole());
          return isOwn ? access.checkUser() : access.checkRoot();
        },
        state -> {
          AuthRole role = state.role(request.getRole());
          if (role == null) {
            throw Statuses.of(KvError.ROLE_NOT_FOUND);
          }
          return AuthRoleGetResponse.newBuilder()
              .setHeader(header())
              .addAllPerm(role.reportedPermissions())
              .build();
        });
  }

  // ---- shared steps

  /** Answers from an auth state that is current and no newer than the one that was checked. */
  private <R> void query(
      StreamObserver<R> observer, Authorizer.Check check, Function<AuthState, R> response) {
    Caller caller = Authorizer.caller();
    reply(
        observer,
        services
            .authorizer()
            .catchUp()
            .thenApply(_ -> {
              AuthState state = services.reader().auth();
              services.authorizer().require(caller, check);
              return response.apply(state);
            }));
  }

  private <R> void change(
      CompletableFuture<AuthChange> change,
      StreamObserver<R> observer,
      Function<ResponseHeader, R> response) {
    Caller caller = Authorizer.caller();
    reply(
        observer,
        change.thenCompose(next -> propose(caller, next)).thenApply(_ -> response.apply(header())));
  }

  private CompletableFuture<Void> propose(Caller caller, AuthChange change) {
    byte[] command = KvCommand.auth(change);
    boolean grows =
        change instanceof AuthChange.AddUser
            || change instanceof AuthChange.AddRole
            || change instanceof AuthChange.GrantRole
            || change instanceof AuthChange.GrantPermission;
    long growth = grows ? (long) AuthLimits.HEAP_FACTOR * command.length : 0;
    if (grows && !quota.admitsAuth(growth)) {
      return failedFuture(NO_ROOM.asRuntimeException());
    }
    if (!quota.tryReserve(growth)) {
      return outcome(KvError.TOO_MANY_REQUESTS);
    }
    return services
        .proposals()
        .propose(caller, command)
        .whenComplete((result, failure) -> quota.release(growth))
        .thenCompose(result -> outcome(((KvResult) result).error()));
  }

  private static CompletableFuture<Void> outcome(@Nullable KvError error) {
    return error == null ? completedFuture(null) : failedFuture(Statuses.of(error));
  }

  private ResponseHeader header() {
    return services.headers().at(services.reader().revision());
  }

  private static BooleanSupplier isCancelled(StreamObserver<?> observer) {
    return ((ServerCallStreamObserver<?>) observer)::isCancelled;
  }

  private static <R> void reply(StreamObserver<R> observer, CompletableFuture<R> outcome) {
    var _ =
        outcome.whenComplete((response, failure) -> {
          if (failure == null) {
            observer.onNext(response);
            observer.onCompleted();
          } else {
            observer.onError(Statuses.of(failure));
          }
        });
  }
}
