package dev.trimaran.spring.events;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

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

    static EventLog connect(EventStoreProperties properties) {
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
      return RemoteEventLog.connect(withTls(config, properties));
    }

    private static RemoteConfig withTls(RemoteConfig config, EventStoreProperties properties) {
      Path authorities = properties.tlsCa();
      if (authorities == null) {
        return properties.tls() ? config.withTls() : config;
      }
      try {
        return config.withTls(authorities);
      } catch (IOException | IllegalArgumentException e) {
        throw invalid("tls-ca", authorities, e);
      }
    }
  }

  /**
   * Starts an embedded store. This is a separate class so that the embedded store library is loaded
   * only when it is used.
   */
  static final class Embedded {

    private Embedded() {}

    static EventLog start(Path directory) {
      try {
        return EmbeddedEvents.start(directory);
      } catch (IOException e) {
        throw invalid("directory", directory, e);
      }
    }
  }

  private static RuntimeException invalid(String property, Object value, Exception reason) {
    // The message of a FileSystemException may contain only the path, so include the exception's
    // class name.
    String text =
        String.valueOf(reason instanceof FileSystemException ? reason : reason.getMessage());
    return new InvalidConfigurationPropertyValueException(PREFIX + property, value, text, reason);
  }
}
