package dev.trimaran.spring.cluster;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.embedded.MemberBuilder;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the properties to the builders. An error names its property but not the value, which can
 * be a secret.
 */
final class Clients {
  private Clients() {}

  static Trimaran connect(ClusterProperties properties) {
    TrimaranBuilder client = Trimaran.builder();
    set("uri", properties.uri(), client::uri);
    set("directory", properties.directory(), client::directory);
    configure(client, properties);
    return client.build();
  }

  private static void configure(TrimaranBuilder client, ClusterProperties properties) {
    set("etcd", properties.etcd(), client::etcd);
    set("redis", properties.redis(), client::redis);
    set("credentials", properties.credentials(), client::credentials);
    set(
        "username",
        properties.username(),
        user -> client.login(user, Objects.requireNonNull(properties.password())));
    set("tls-ca", properties.tlsCa(), client::trustedCertificates);
    set(
        "tls-cert",
        properties.tlsCert(),
        file -> client.clientCertificate(file, Objects.requireNonNull(properties.tlsKey())));
    set("namespace", properties.namespace(), client::namespace);
    set("timeout", properties.timeout(), client::timeout);
    set("session-ttl", properties.sessionTtl(), client::sessionTtl);
  }

  /** A separate class, so that the member's library is loaded only when it is used. */
  static final class Embedded {
    private Embedded() {}

    static EmbeddedMember start(ClusterProperties properties) {
      MemberBuilder builder =
          EmbeddedMember.builder().client(client -> configure(client, properties));
      ClusterProperties.Member member = properties.embedded();
      if (member != null) {
        set(
            "embedded.members",
            member.members(),
            list -> builder.members(list.toArray(String[]::new)));
        set("embedded.directory", member.directory(), builder::directory);
        set("embedded.name", member.name(), builder::name);
        set("embedded.tls", member.tls(), builder::tls);
        set(
            "embedded.memory-budget",
            member.memoryBudget(),
            size -> builder.memoryBudget(size.toBytes()));
        set("embedded.settings", member.settings(), all -> all.forEach(builder::setting));
        if (member.clientIfUnlisted()) {
          builder.clientIfUnlisted();
        }
        if (member.insecure()) {
          builder.insecure();
        }
        if (member.dashboard()) {
          builder.dashboard();
        }
      }
      return builder.start();
    }
  }

  private static <T> void set(String property, @Nullable T value, Consumer<T> setter) {
    try {
      if (value != null) {
        setter.accept(value);
      }
    } catch (TrimaranException e) {
      throw new IllegalStateException(
          "trimaran.cluster." + property + " is invalid: " + e.getMessage(), e);
    }
  }
}
