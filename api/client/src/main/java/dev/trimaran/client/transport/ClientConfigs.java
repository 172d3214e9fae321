package dev.trimaran.client.transport;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvSecurity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/**
 * Converts {@link Credentials} to the configuration of each client library. All methods throw a
 * {@link TrimaranException} if a certificate, key or revocation list cannot be used.
 */
public final class ClientConfigs {

  /**
   * The loaded TLS files. The instance that made a connection also knows best why its handshake
   * failed.
   */
  private static final Map<ClientTls, Tls> LOADED = new ConcurrentHashMap<>();

  private ClientConfigs() {}

  static Tls tls(Credentials credentials) {
    return LOADED.computeIfAbsent(credentials.tls().orElseThrow(), ClientConfigs::load);
  }

  private static Tls load(ClientTls files) {
    try {
      return files.load();
    } catch (IOException e) {
      throw unusableFile(files, e);
    }
  }

  private static TrimaranException unusableFile(ClientTls files, IOException failure) {
    boolean hasOnlyAuthority = files.identity().isEmpty() && files.revocationList().isEmpty();
    return TrimaranException.invalid(
            hasOnlyAuthority ? "BAD_AUTHORITY" : "BAD_TLS_FILE",
            String.valueOf(failure.getMessage()),
            "")
        .withHint(hasOnlyAuthority ? Phrase.CHECK_CA_FILE : Phrase.CHECK_TLS_FILES);
  }

  /** Returns the context for the JDK's HTTP clients. The credentials must use TLS. */
  public static SSLContext sslContext(Credentials credentials) {
    return tls(credentials).context();
  }

  /** Returns the toolkit's configuration for the event store at the given addresses. */
  public static RemoteConfig remote(List<String> addresses, Credentials credentials) {
    RemoteConfig config = RemoteConfig.of(String.join(",", addresses));
    if (credentials.usesTls()) {
      ClientTls files = credentials.tls().orElseThrow();
      try {
        config = config.withClientTls(files);
      } catch (IOException e) {
        throw unusableFile(files, e);
      }
    }
    return credentials.hasLogin()
        ? config.withLogin(credentials.user(), credentials.password())
        : config;
  }

  /** Creates a gRPC client of the key-value store. */
  public static KvClient kvClient(KvClientConfig config, Credentials credentials) {
    return KvClient.connect(config, kvSecurity(credentials));
  }

  /** Returns the TLS settings and the login of a gRPC client of the key-value store. */
  public static KvSecurity kvSecurity(Credentials credentials) {
    KvSecurity security = KvSecurity.none();
    if (credentials.usesTls()) {
      tls(credentials); // Reports an unusable file as a TrimaranException.
      security = security.withTls(credentials.tls().orElseThrow());
    }
    if (credentials.hasLogin()) {
      security = security.withLogin(credentials.user(), credentials.password());
    }
    return security;
  }
}
