package dev.trimaran.cache.node.clients;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** The files of a CA ("ca"), of its "server" and "client", and of a self-signed "stranger". */
record Certificates(Path directory) {

  static Certificates in(Path directory) throws IOException {
    CertificateAuthority ca = CertificateAuthority.create("ca");
    ca.writeCertificate(directory.resolve("ca.crt"));
    ca.issue(CertificateRequest.server("server", "127.0.0.1", "localhost"))
        .write(directory, "server");
    ca.issue(CertificateRequest.client("client")).write(directory, "client");
    Credential.selfSigned(CertificateRequest.client("stranger")).write(directory, "stranger");
    return new Certificates(directory);
  }

  /** Returns the settings of a server, which requires client certificates if {@code clientsToo}. */
  CacheConfig.Tls server(boolean clientsToo) {
    return new CacheConfig.Tls(
        directory.resolve("server.crt"),
        directory.resolve("server.key"),
        clientsToo ? Optional.of(directory.resolve("ca.crt")) : Optional.empty());
  }

  /** Returns a client that trusts {@code authority} and presents {@code own}, if given. */
  SSLSocketFactory client(String authority, Optional<String> own) throws IOException {
    Tls.Builder tls = Tls.builder().trust(directory.resolve(authority + ".crt"));
    own.ifPresent(
        name -> tls.identity(directory.resolve(name + ".crt"), directory.resolve(name + ".key")));
    return tls.load().context().getSocketFactory();
  }
}
