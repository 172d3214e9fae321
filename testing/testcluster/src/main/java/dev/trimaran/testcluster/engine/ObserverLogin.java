package dev.trimaran.testcluster.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import dev.trimaran.raft.client.etcd.AuthenticateResponse;
import dev.trimaran.testcluster.spi.Interceptor;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.util.Base64;

/** Recognizes the observer's gRPC calls. The servers have no users, so they never see its login. */
final class ObserverLogin {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** The name and its colon have nine bytes, so their encoding does not depend on the password. */
  private static final String BASIC =
      "Basic " + Base64.getEncoder().encodeToString((Interceptor.OBSERVER + ":").getBytes(UTF_8));

  private ObserverLogin() {}

  /** Returns whether the headers had the observer's credentials. */
  static boolean removeFrom(Metadata headers) {
    String login = headers.get(AUTHORIZATION);
    return headers.remove(TOKEN, Interceptor.OBSERVER)
        || (login != null && login.startsWith(BASIC) && headers.remove(AUTHORIZATION, login));
  }

  /**
   * Sends the token if the request is the observer's login to the key-value store, and returns
   * whether it was.
   */
  @SuppressWarnings("unchecked") // The request's type determines the response's.
  static <R> boolean answer(ServerCall<?, R> call, Object request) {
    if (!(request instanceof AuthenticateRequest login
        && login.getName().equals(Interceptor.OBSERVER))) {
      return false;
    }
    call.sendHeaders(new Metadata());
    call.sendMessage((R) AuthenticateResponse.newBuilder().setToken(Interceptor.OBSERVER).build());
    return true;
  }
}
