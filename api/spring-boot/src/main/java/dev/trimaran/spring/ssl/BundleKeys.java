package dev.trimaran.spring.ssl;

import dev.trimaran.base.tls.TlsKeys;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.Assert;

/** The current certificates and key of an SSL bundle. */
public record BundleKeys(Supplier<SslBundle> bundle) implements Supplier<TlsKeys> {

  /** Looks the bundle up on each use, because Spring Boot replaces a bundle whose files change. */
  public static BundleKeys named(
      String property, String name, ObjectProvider<SslBundles> provider) {
    try {
      SslBundles bundles = provider.getObject();
      var keys = new BundleKeys(() -> bundles.getBundle(name));
      var _ = keys.get();
      return keys;
    } catch (RuntimeException e) {
      throw new IllegalStateException(property + " is invalid: " + e.getMessage(), e);
    }
  }

  @Override
  public TlsKeys get() {
    SslBundle current = bundle.get();
    Assert.state(
        !current.getOptions().isSpecified(),
        "Trimaran's clients choose their own TLS versions and cipher suites;"
            + " use an SSL bundle without options");
    try {
      return new TlsKeys(trusted(current), identity(current));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot read the SSL bundle: " + e.getMessage(), e);
    }
  }

  private static List<X509Certificate> trusted(SslBundle bundle) {
    List<X509Certificate> trusted =
        Stream.of(bundle.getManagers().getTrustManagers())
            .filter(X509TrustManager.class::isInstance)
            .flatMap(manager -> Stream.of(((X509TrustManager) manager).getAcceptedIssuers()))
            .toList();
    Assert.state(
        !trusted.isEmpty(),
        "the SSL bundle trusts no certificate; check its trust store and that store's password");
    return trusted;
  }

  private static Optional<KeyStore.PrivateKeyEntry> identity(SslBundle bundle)
      throws GeneralSecurityException {
    KeyStore store = bundle.getStores().getKeyStore();
    if (store == null) {
      return Optional.empty();
    }
    String chosen = bundle.getKey().getAlias();
    List<String> aliases = new ArrayList<>();
    for (String alias : chosen == null ? Collections.list(store.aliases()) : List.of(chosen)) {
      if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
        aliases.add(alias);
      }
    }
    Assert.state(
        aliases.size() == 1,
        "the SSL bundle must select exactly one private key; set its key.alias");
    String password =
        bundle.getKey().getPassword() != null
            ? bundle.getKey().getPassword()
            : bundle.getStores().getKeyStorePassword();
    var key =
        (PrivateKey)
            store.getKey(aliases.getFirst(), password == null ? null : password.toCharArray());
    return Optional.of(
        new KeyStore.PrivateKeyEntry(key, store.getCertificateChain(aliases.getFirst())));
  }
}
