package dev.trimaran.raft.kv.api;

import com.google.protobuf.MessageLite;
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
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.stub.StreamObserver;

/**
 * The {@code Auth} service. Authentication is always disabled, and there are no users or roles.
 * Each call returns what etcd returns in that state, so clients that are configured with a user
 * name and password still work. Calls that would create a user or a role are not supported.
 */
final class AuthService extends AuthGrpc.AuthImplBase {

  /** The revision of etcd's user store before any change. */
  private static final long FIRST_REVISION = 1;

  private final ServiceContext services;

  AuthService(ServiceContext services) {
    this.services = services;
  }

  private ResponseHeader header() {
    return services.headers().at(services.reader().revision());
  }

  private static <R extends MessageLite> void respond(StreamObserver<R> observer, R response) {
    observer.onNext(response);
    observer.onCompleted();
  }

  private static void reject(StreamObserver<?> observer, KvError error) {
    observer.onError(Statuses.of(error));
  }

  /**
   * Rejects a request to add a user or role. If the name is empty, the error is the one that etcd
   * returns. Otherwise the error is "unimplemented".
   */
  private static void rejectAdd(StreamObserver<?> observer, String name, KvError emptyNameError) {
    observer.onError(
        name.isEmpty()
            ? Statuses.of(emptyNameError)
            : Statuses.unimplemented(UnsupportedCalls.AUTH));
  }

  // ---- authentication

  /**
   * Reports that authentication is not enabled. Clients ignore this error and continue without a
   * token.
   */
  @Override
  public void authenticate(
      AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
    reject(observer, KvError.AUTH_NOT_ENABLED);
  }

  @Override
  public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> observer) {
    respond(
        observer,
        AuthStatusResponse.newBuilder()
            .setHeader(header())
            .setAuthRevision(FIRST_REVISION)
            .build());
  }

  @Override
  public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
    reject(observer, KvError.ROOT_USER_NOT_EXIST);
  }

  @Override
  public void authDisable(
      AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
    respond(observer, AuthDisableResponse.newBuilder().setHeader(header()).build());
  }

  // ---- users

  @Override
  public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
    rejectAdd(observer, request.getName(), KvError.USER_EMPTY);
  }

  @Override
  public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
    respond(observer, AuthUserListResponse.newBuilder().setHeader(header()).build());
  }

  @Override
  public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
    reject(observer, KvError.USER_NOT_FOUND);
  }

  @Override
  public void userDelete(
      AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
    reject(observer, KvError.USER_NOT_FOUND);
  }

  @Override
  public void userChangePassword(
      AuthUserChangePasswordRequest request,
      StreamObserver<AuthUserChangePasswordResponse> observer) {
    reject(observer, KvError.USER_NOT_FOUND);
  }

  @Override
  public void userGrantRole(
      AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
    reject(observer, KvError.USER_NOT_FOUND);
  }

  @Override
  public void userRevokeRole(
      AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> observer) {
    reject(observer, KvError.USER_NOT_FOUND);
  }

  // ---- roles

  @Override
  public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
    rejectAdd(observer, request.getName(), KvError.ROLE_EMPTY);
  }

  @Override
  public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> observer) {
    respond(observer, AuthRoleListResponse.newBuilder().setHeader(header()).build());
  }

  @Override
  public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
    reject(observer, KvError.ROLE_NOT_FOUND);
  }

  @Override
  public void roleDelete(
      AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
    reject(observer, KvError.ROLE_NOT_FOUND);
  }

  @Override
  public void roleGrantPermission(
      AuthRoleGrantPermissionRequest request,
      StreamObserver<AuthRoleGrantPermissionResponse> observer) {
    reject(observer, KvError.ROLE_NOT_FOUND);
  }

  @Override
  public void roleRevokePermission(
      AuthRoleRevokePermissionRequest request,
      StreamObserver<AuthRoleRevokePermissionResponse> observer) {
    reject(observer, KvError.ROLE_NOT_FOUND);
  }
}
