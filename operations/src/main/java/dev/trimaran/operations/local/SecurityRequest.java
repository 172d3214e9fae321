package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.security.LocalSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requested protection of a cluster. A directory stays secure once it has been secured.
 *
 * @param secure whether to require TLS, a client certificate and a login on every port
 * @param insecure whether other machines may reach a cluster that is not secure
 * @param authority the certificates to trust if the server flags enable TLS for the event store
 * @param rootPassword supplies the password of the key-value user root, or an empty string. It is
 *     needed to resize a cluster that has users but is not secure
 */
public record SecurityRequest(
    boolean secure, boolean insecure, @Nullable Path authority, Supplier<String> rootPassword) {

  public static final SecurityRequest DEFAULT = new SecurityRequest(false, false, null, () -> "");
  public static final SecurityRequest SECURE = new SecurityRequest(true, false, null, () -> "");

  /** Returns whether the cluster is secure, or is going to be. */
  boolean appliesTo(WritableDirectory cluster) {
    return secure || cluster.credentials().isPresent();
  }

  /** Rejects the options that contradict a secure cluster. */
  void check(List<String> serverFlags) {
    if (insecure || authority != null) {
      throw TrimaranException.usage(
          (insecure ? "--insecure" : "--tls-ca")
              + " cannot be used with a secure cluster, which has its own certificates",
          "omit the option, or choose another --dir for a cluster without --secure");
    }
    LocalSecurity.requireNoReservedFlag(serverFlags);
  }

  /** Rejects starting a secure cluster in clear text because its layout file is damaged or lost. */
  void requireNeverSecured(WritableDirectory cluster) {
    if (Files.exists(cluster.loginsMark())) {
      throw TrimaranException.failed(
          "BAD_CLUSTER_FILE",
          "the cluster in "
              + cluster.path()
              + " is secure, but the line secure=true of its cluster.properties is missing",
          "restore that line, or run this command again with --secure");
    }
  }

  /** Rejects securing a cluster whose nodes are running in clear text. */
  void requireConvertible(WritableDirectory cluster, boolean isDown) {
    if (secure && !isDown && cluster.credentials().isEmpty()) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          "nodes of this cluster are already running without --secure",
          "stop the nodes with trimaran down, then run this command again; the data is kept");
    }
  }

  void requireLoopback(Layout layout) {
    try {
      boolean isLoopback = InetAddress.getByName(layout.host()).isLoopbackAddress();
      if (!isLoopback && !insecure && !secure) {
        throw TrimaranException.invalid(
            "NOT_LOOPBACK",
            "--host "
                + layout.host()
                + " would allow other machines to connect without encryption or authentication",
            "add --secure, omit --host, or add --insecure if the network is private and trusted");
      }
    } catch (IOException e) {
      throw TrimaranException.invalid(
          "BAD_HOST",
          "--host " + layout.host() + " is not an address of this machine: " + e.getMessage(),
          "specify an address of this machine, such as --host 127.0.0.1");
    }
  }
}
