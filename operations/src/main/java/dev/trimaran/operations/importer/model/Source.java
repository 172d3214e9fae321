package dev.trimaran.operations.importer.model;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import java.util.Optional;

/**
 * The server to import from.
 *
 * @param service the Trimaran service that corresponds to the source's system
 * @param database the database number in the path of a Redis URL, if any
 */
public record Source(Service service, ServiceConfig config, Optional<Integer> database) {

  /** The environment variable that hints name. Only the CLI reads it. */
  public static final String PASSWORD_VARIABLE = "TRIMARAN_SOURCE_PASSWORD";

  /**
   * Rewords a failure so that it names the source. An import only reads from the source, so a
   * missing response never leaves an outcome unknown.
   *
   * @param failure the client layer's description of the cause
   */
  public TrimaranException explain(TrimaranException failure, Throwable cause) {
    return switch (failure) {
      case Denied e -> denied(e.message());
      case Unreachable e when e.isTls() ->
          Failures.reword(e, "cannot connect to the source: " + e.message(), tlsHint(e));
      case Unreachable e when e.reason() == Unreachable.Reason.WRONG_PORT -> wrongPort(e);
      case Rejected e when !e.isTransient() ->
          service == Service.EVENTS
              ? TrimaranException.failed(
                  e.code(),
                  "the source rejected a read: " + e.message(),
                  "check that the URL names the database from which this import started")
              : TrimaranException.failed(
                  "REFUSED", "the source rejected a request: " + e.message(), "");
      default ->
          TrimaranException.unreachable(
              "cannot reach the source at " + this + ": " + Failures.reason(cause),
              "check that the source is running, and check the scheme, host and port in the URL");
    };
  }

  private TrimaranException wrongPort(Unreachable error) {
    return switch (service) {
      case KV ->
          Failures.reword(
              error,
              "the source at " + this + " does not serve etcd's v3 API",
              "check the URL: etcd's client port is 2379 by default, and other systems have other schemes");
      case CACHE ->
          Failures.reword(
              error,
              "the source at " + this + " does not use the Redis protocol",
              "check the scheme and the port in the URL");
      case EVENTS -> error;
    };
  }

  /** Replaces the advice of the client layer, which names the options of the target. */
  private String tlsHint(Unreachable error) {
    return switch (error.reason()) {
      case TLS_REQUIRED, UNTRUSTED -> "pass the source's CA certificate to --source-cacert";
      case CLIENT_CERTIFICATE ->
          "pass a client certificate that the source accepts to --source-cert and --source-key";
      case NO_TLS, TLS ->
          "check the port; for a source without TLS, omit --source-cacert and --source-cert, and "
              + switch (service) {
                case KV -> "use etcd://";
                case CACHE -> "use redis://";
                case EVENTS -> "add ?tls=false to the URL";
              };
      default -> error.hint();
    };
  }

  /** Returns the error for a login or a request that the source denied. */
  public TrimaranException denied(String reason) {
    return TrimaranException.denied(
        "DENIED",
        "the source at " + this + " denied access: " + reason,
        config.credentials().hasLogin()
            ? "check the user, the password (" + PASSWORD_VARIABLE + ") and the user's permissions"
            : "specify a user with --source-user and provide the password in " + PASSWORD_VARIABLE);
  }

  /** Returns the addresses without the credentials. */
  @Override
  public String toString() {
    return String.join(",", config.addresses());
  }
}
