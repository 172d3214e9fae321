package dev.trimaran.base.tls;

import dev.trimaran.base.file.PemFile.Identity;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the current certificate. A client presents it even if the server lists other CAs, so
 * that the server can report an unknown CA instead of a missing certificate.
 */
final class OwnKeys extends X509ExtendedKeyManager {

  /** The JDK fetches the key and the chain of an alias separately, and a reload can intervene. */
  private static final int MAX_ALIASES = 8;

  private final Supplier<Generation> current;
  private final SequencedMap<String, Identity> aliases = new LinkedHashMap<>();
  private volatile List<Principal> requestedIssuers = List.of();

  OwnKeys(Supplier<Generation> current) {
    this.current = current;
  }

  /** Returns the CAs that a server listed in the most recent certificate request. */
  List<Principal> requestedIssuers() {
    return requestedIssuers;
  }

  private @Nullable String alias(Side side, String... keyTypes) {
    Generation generation = current.get();
    Identity identity = generation.identity(side).orElse(null);
    if (identity == null
        || !Arrays.asList(keyTypes)
            .contains(identity.chain().getFirst().getPublicKey().getAlgorithm())) {
      return null;
    }
    String alias = side.noun + generation.fingerprint();
    synchronized (aliases) {
      aliases.putLast(alias, identity);
      if (aliases.size() > MAX_ALIASES) {
        aliases.pollFirstEntry();
      }
    }
    return alias;
  }

  private Optional<Identity> identity(String alias) {
    synchronized (aliases) {
      return Optional.ofNullable(aliases.get(alias));
    }
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    requestedIssuers = issuers == null ? List.of() : List.of(issuers);
    return alias(Side.CLIENT, keyTypes);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
    return chooseClientAlias(keyTypes, issuers, null);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return alias(Side.SERVER, keyType);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal[] issuers, SSLEngine engine) {
    return alias(Side.SERVER, keyType);
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
    String alias = alias(Side.CLIENT, keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
    String alias = alias(Side.SERVER, keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    return identity(alias).map(own -> own.chain().toArray(X509Certificate[]::new)).orElse(null);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    return identity(alias).map(Identity::key).orElse(null);
  }
}
