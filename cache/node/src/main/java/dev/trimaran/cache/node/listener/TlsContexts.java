package dev.trimaran.cache.node.listener;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.cache.node.model.CacheConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;

/** Creates TLS contexts from PEM files. */
public final class TlsContexts {

  private TlsContexts() {}

  /**
   * Creates a server context. If a client CA is configured, clients must present a certificate.
   *
   * @throws IOException if a file cannot be read or has invalid content
   */
  public static SslContext of(CacheConfig.Tls tls) throws IOException {
    PemFile.Identity identity = PemFile.identity(tls.certificate(), tls.key());
    SslContextBuilder builder =
        SslContextBuilder.forServer(identity.key(), identity.chain())
            .protocols("TLSv1.3", "TLSv1.2");
    if (tls.clientAuthority().isPresent()) {
      builder
          .trustManager(PemFile.certificates(tls.clientAuthority().get()))
          .clientAuth(ClientAuth.REQUIRE);
    }
    return builder.build();
  }
}
