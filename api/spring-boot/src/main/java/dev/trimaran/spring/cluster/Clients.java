package dev.trimaran.spring.cluster;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.embedded.MemberBuilder;
import dev.trimaran.spring.selection.ClusterSelection;
import dev.trimaran.spring.ssl.BundleKeys;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.ssl.SslBundles;

/**
 * Passes the properties to the builders. An error names its property but not the value, which can
 * be a secret.
 */
final class Clients {
  private Clients() {}

  static Trimaran connect(ClusterProperties configured, ClusterSelection selection) {
    ClusterProperties properties = configured.effectiveIn(selection);
    TrimaranBuilder client = Trimaran.builder();
    set("uri", properties.uri(), client::uri);
    set("directory", properties.directory(), client::directory);
    if (selection.hasDetails()) {
      apply(client, selection.beans().getBean(TrimaranConnectionDetails.class));
    }
    configure(client, properties, selection.beans());
    return client.build();
  }

  private static void apply(TrimaranBuilder client, TrimaranConnectionDetails details) {
    client.uri(details.getUri());
    if (details.getUsername() != null || details.getPassword() != null) {
      client.login(
          Objects.toString(details.getUsername(), ""), Objects.toString(details.getPassword(), ""));
    }
    if (details.getSslBundle() != null) {
      client.tlsKeys(new BundleKeys(() -> Objects.requireNonNull(details.getSslBundle())));
    }
  }

  private static void configure(
      TrimaranBuilder client, ClusterProperties properties, BeanFactory beans) {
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
    set(
        "ssl.bundle",
        properties.ssl() == null ? null : properties.ssl().bundle(),
        name ->
            client.tlsKeys(
                BundleKeys.named(
                    "trimaran.cluster.ssl.bundle", name, beans.getBeanProvider(SslBundles.class))));
    set("namespace", properties.namespace(), client::namespace);
    set(
        "shared-locks",
        properties.sharedLocks(),
        names -> client.sharedLocks(names.toArray(String[]::new)));
    set("timeout", properties.timeout(), client::timeout);
    set("cache-timeout", properties.cacheTimeout(), client::cacheTimeout);
    set("session-ttl", properties.sessionTtl(), client::sessionTtl);
    beans
        .getBeanProvider(TrimaranBuilderCustomizer.class)
        .orderedStream()
        .forEach(customizer -> customizer.customize(client));
  }

  /** A separate class, so that the member's library is loaded only when it is used. */
  static final class Embedded {
    private Embedded() {}

    static EmbeddedMember start(ClusterProperties properties, BeanFactory beans) {
      MemberBuilder builder =
          EmbeddedMember.builder().client(client -> configure(client, properties, beans));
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
