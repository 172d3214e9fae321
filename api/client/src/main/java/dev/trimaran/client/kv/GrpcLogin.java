package dev.trimaran.client.kv;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Logs in to the key-value store for code that uses gRPC stubs directly. */
public final class GrpcLogin {

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private GrpcLogin() {}

  /**
   * Returns a token, or an empty string if the credentials have no login or the cluster's
   * authentication is disabled.
   *
   * @throws StatusRuntimeException if the login fails
   */
  public static String token(Channel channel, Credentials credentials, Duration timeout) {
    if (!credentials.hasLogin()) {
      return "";
    }
    try {
      return AuthGrpc.newBlockingStub(channel)
          .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
          .authenticate(
              AuthenticateRequest.newBuilder()
                  .setName(credentials.user())
                  .setPassword(credentials.password())
                  .build())
          .getToken();
    } catch (StatusRuntimeException e) {
      if (EtcdError.AUTH_DISABLED.matches(KvException.of(e.getStatus(), true))) {
        return "";
      }
      throw e;
    }
  }

  /** Returns a channel whose calls carry the header {@code authorization}, unless it is empty. */
  public static Channel authorized(Channel channel, String authorization) {
    Metadata headers = new Metadata();
    if (!authorization.isEmpty()) {
      headers.put(AUTHORIZATION, authorization);
    }
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }
}
