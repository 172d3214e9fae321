package dev.trimaran.client.discovery;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import dev.trimaran.client.cache.SingleRequest;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.GrpcLogin;
import dev.trimaran.client.transport.GrpcChannels;
import dev.trimaran.client.transport.HttpConnection;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Removes the white space around a password, as the server does, unless the stored password
 * includes it. Release 0.3.0 stored the initial passwords of {@code root} and {@code admin} with
 * their white space, and clients can set such passwords too. Only a login can distinguish the two
 * cases.
 */
public final class PaddedPassword {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private PaddedPassword() {}

  /**
   * Returns the credentials to use. Contacts a server only if the password has white space around
   * it.
   */
  public static Credentials resolve(
      Service service, Credentials given, Supplier<List<String>> addresses) {
    String password = given.password().strip();
    if (password.isEmpty() || password.equals(given.password())) {
      return given;
    }
    Credentials stripped = given.withLogin(given.user(), password);
    for (String address : addresses.get()) {
      try {
        boolean isRejected =
            switch (service) {
              case KV -> storeRejects(address, stripped);
              case EVENTS -> eventStoreRejects(address, stripped);
              case CACHE -> cacheRejects(address, stripped);
            };
        return isRejected ? given : stripped;
      } catch (IOException | StatusRuntimeException | TrimaranException.Unreachable _) {
        // Ask the next node. If none responds, the command's own request reports the cause.

      }
    }
    return stripped;
  }

  private static boolean storeRejects(String address, Credentials login) throws IOException {
    ManagedChannel channel = GrpcChannels.builder(address, login).build();
    try {
      GrpcLogin.token(channel, login, TIMEOUT);
      return false;
    } catch (StatusRuntimeException e) {
      return switch (e.getStatus().getCode()) {
        case INVALID_ARGUMENT -> true;
        // The member subcommands also accept the event store's port.
        case UNIMPLEMENTED -> eventStoreRejects(address, login);
        default -> throw e;
      };
    } finally {
      channel.shutdownNow();
    }
  }

  private static boolean eventStoreRejects(String address, Credentials login) throws IOException {
    var http = new HttpConnection(address, login, TIMEOUT);
    int status = http.get("/stats").statusCode();
    if (status >= HTTP_INTERNAL_ERROR) {
      throw new IOException(address + " returned " + status);
    }
    return status == HTTP_UNAUTHORIZED;
  }

  private static boolean cacheRejects(String address, Credentials login) {
    try {
      SingleRequest.send(new ServiceConfig(List.of(address), login, TIMEOUT), "HELLO", 3);
      return false;
    } catch (TrimaranException.Denied | TrimaranException.Rejected e) {
      return e instanceof TrimaranException.Denied;
    }
  }
}
