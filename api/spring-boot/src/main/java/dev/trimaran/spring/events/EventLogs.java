package dev.trimaran.spring.events;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.remote.TlsFiles;
import dev.trimaran.spring.ssl.BundleKeys;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundles;

/**
 * Opens the event log that the properties describe. An invalid value is reported with the name of
 * its property.
 */
final class EventLogs {

  private static final String PREFIX = "trimaran.events.";

  private EventLogs() {}

  /**
   * Connects to a cluster. This is a separate class so that the remote client library is loaded
   * only when it is used.
   */
  static final class Remote {

    private Remote() {}

    static EventLog connect(EventStoreProperties properties, ObjectProvider<SslBundles> bundles) {
      RemoteConfig config;
      try {
        config = RemoteConfig.of(String.join(",", properties.endpoints()));
      } catch (IllegalArgumentException e) {
        throw invalid("endpoints", properties.endpoints(), e);
      }
      try {
        config = config.withTimeout(properties.timeout());
      } catch (IllegalArgumentException e) {
        throw invalid("timeout", properties.timeout(), e);
      }
      if (properties.username() != null) {
        config = config.withLogin(properties.username(), properties.password());
      }
      String bundle = properties.ssl().bundle();
      if (bundle == null) {
        return RemoteEventLog.connect(withTls(config, properties));
      }
      if (properties.tlsCa() != null
          || properties.tlsCert() != null
          || properties.tlsKey() != null) {
        throw invalid(
            "ssl.bundle",
            bundle,
            new IllegalArgumentException("remove it, or tls-ca, tls-cert and tls-key"));
      }
      var tls =
          new ClientTls(
              Optional.empty(), Optional.empty(), Optional.ofNullable(properties.tlsCrl()));
      try {
        return RemoteEventLog.connect(
            config.withClientTls(
                tls.withKeys(BundleKeys.named(PREFIX + "ssl.bundle", bundle, bundles))));
      } catch (IOException e) {
        throw invalid("ssl.bundle", bundle, e);
      }
    }

    /** Adds one property at a time, so that an unusable file is reported under its own property. */
    private static RemoteConfig withTls(RemoteConfig plain, EventStoreProperties properties) {
      RemoteConfig config = properties.tls() ? plain.withTls() : plain;
      TlsFiles files = TlsFiles.trustingJvm();
      Path authorities = properties.tlsCa();
      if (authorities != null) {
        files = TlsFiles.trusting(authorities);
        config = load(plain, files, "tls-ca", authorities);
      }
      Path revocations = properties.tlsCrl();
      if (revocations != null) {
        files = files.withRevocationList(revocations);
        config = load(plain, files, "tls-crl", revocations);
      }
      Path certificate = properties.tlsCert();
      Path key = properties.tlsKey();
      if (certificate != null && key != null) {
        return load(plain, files.withCertificate(certificate, key), "tls-cert", certificate);
      }
      if (certificate != null) {
        throw invalid("tls-cert", certificate, missing("tls-key"));
      }
      if (key != null) {
        throw invalid("tls-key", key, missing("tls-cert"));
      }
      return config;
    }

    private static RemoteConfig load(
        RemoteConfig config, TlsFiles files, String property, Path value) {
      try {
        return config.withTlsFiles(files);
      } catch (IOException | IllegalArgumentException e) {
        throw invalid(property, value, e);
      }
    }

    private static Exception missing(String property) {
      return new IllegalArgumentException(
          "a client certificate and its key must be set together; set " + PREFIX + property);
    }
  }

  /**
   * Starts an embedded store. This is a separate class so that the embedded store library is loaded
   * only when it is used.
   */
  static final class Embedded {

    private Embedded() {}

    static EventLog start(Path directory, @Nullable Path masterKeyFile) {
      try {
        return masterKeyFile == null
            ? EmbeddedEvents.start(directory)
            : EmbeddedEvents.start(directory, masterKeyFile);
      } catch (IOException e) {
        throw invalid("directory", directory, e);
      }
    }
  }

  static RuntimeException invalid(String property, Object value, Exception reason) {
    // The message of a FileSystemException may contain only the path, so include the exception's
    // class name.
    String text =
        String.valueOf(reason instanceof FileSystemException ? reason : reason.getMessage());
    return new InvalidConfigurationPropertyValueException(PREFIX + property, value, text, reason);
  }
}
