package dev.trimaran.spring.cluster;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

/**
 * The address and credentials of a cluster. A bean of this type selects the cluster, and takes
 * precedence over the {@code trimaran.cluster} properties for addresses, logins and TLS.
 */
@FunctionalInterface
public interface TrimaranConnectionDetails extends ConnectionDetails {
  /** Returns the cluster's URI, such as {@code trimaran://db1,db2,db3}. */
  String getUri();

  /** Returns the user name, or null if the cluster requires no authentication. */
  default @Nullable String getUsername() {
    return null;
  }

  /** Returns the password for the user. */
  default @Nullable String getPassword() {
    return null;
  }

  /** Returns the certificates for TLS, or null to let the URI's scheme decide. */
  default @Nullable SslBundle getSslBundle() {
    return null;
  }
}
