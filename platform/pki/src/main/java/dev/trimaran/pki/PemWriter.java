package dev.trimaran.pki;

import dev.trimaran.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * Writes PEM files (RFC 7468). Each method creates missing directories and replaces the file
 * atomically and durably, so a server that reloads it never reads a part.
 */
public final class PemWriter {

  private static final int LINE_CHARS = 64;

  private PemWriter() {}

  /** Writes a private key in PKCS #8 format, with mode 0600. */
  public static Path writeKey(Path file, PrivateKey key) throws IOException {
    // The directory also holds certificates, which other users may need.
    DurableFiles.createPublicDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    DurableFiles.write(file, block("PRIVATE KEY", key.getEncoded()));
    return file;
  }

  /** Writes a certificate chain or a CA bundle. */
  public static Path writeCertificates(Path file, List<X509Certificate> certificates)
      throws IOException {
    StringBuilder text = new StringBuilder();
    try {
      for (X509Certificate certificate : certificates) {
        text.append(block("CERTIFICATE", certificate.getEncoded()));
      }
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot encode a certificate for " + file, e);
    }
    DurableFiles.writePublic(file, text.toString());
    return file;
  }

  /** Writes certificate revocation lists. */
  public static Path writeRevocationLists(Path file, List<X509CRL> lists) throws IOException {
    StringBuilder text = new StringBuilder();
    try {
      for (X509CRL list : lists) {
        text.append(block("X509 CRL", list.getEncoded()));
      }
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot encode a CRL for " + file, e);
    }
    DurableFiles.writePublic(file, text.toString());
    return file;
  }

  private static String block(String label, byte[] der) {
    String body = Base64.getMimeEncoder(LINE_CHARS, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
  }
}
