package dev.trimaran.pki;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A private key and its certificate.
 *
 * @param chain the certificate, followed by any intermediate CAs
 */
public record Credential(PrivateKey key, List<X509Certificate> chain) {

  public Credential {
    chain = List.copyOf(chain);
  }

  /** The files to which a credential was written. */
  public record Paths(Path certificate, Path key) {

    /** Returns a TLS builder that presents this credential. */
    public Tls.Builder tls() {
      return Tls.builder().identity(certificate, key);
    }
  }

  /** Creates a key and a certificate that is signed by that key and cannot issue others. */
  public static Credential selfSigned(CertificateRequest request) {
    KeyPair keys = Signing.newKeys();
    return new Credential(keys.getPrivate(), List.of(Signing.leaf(request, keys, null)));
  }

  /** Reads a credential from PEM files. */
  public static Credential read(Path certificate, Path key) throws IOException {
    PemFile.Identity identity = PemFile.identity(certificate, key);
    return new Credential(identity.key(), identity.chain());
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** Writes {@code NAME.crt} and {@code NAME.key} into a directory, replacing existing files. */
  public Paths write(Path directory, String name) throws IOException {
    return write(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
  }

  /** Writes the chain and the key, replacing existing files. The key file has mode 0600. */
  public Paths write(Path certificateFile, Path keyFile) throws IOException {
    PemWriter.writeKey(keyFile, key);
    PemWriter.writeCertificates(certificateFile, chain);
    return new Paths(certificateFile, keyFile);
  }

  /** Omits the private key. */
  @Override
  public String toString() {
    return "Credential[" + certificate().getSubjectX500Principal() + "]";
  }
}
