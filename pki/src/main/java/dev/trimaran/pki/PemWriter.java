package dev.trimaran.pki;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * Writes PEM files (RFC 7468). Each method creates missing directories and replaces the file
 * atomically, so a server that reloads it never reads a part.
 */
public final class PemWriter {

  private static final int LINE_CHARS = 64;

  private PemWriter() {}

  /** Writes a private key in PKCS #8 format, with mode 0600. */
  public static Path writeKey(Path file, PrivateKey key) throws IOException {
    return write(file, block("PRIVATE KEY", key.getEncoded()), "rw-------");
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
    return write(file, text.toString(), "rw-r--r--");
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
    return write(file, text.toString(), "rw-r--r--");
  }

  private static String block(String label, byte[] der) {
    String body = Base64.getMimeEncoder(LINE_CHARS, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
  }

  private static Path write(Path file, String text, String permissions) throws IOException {
    Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    // A temporary file has mode 0600 from the start, so a key is never readable by others.
    Path temporary = Files.createTempFile(directory, ".pem", ".tmp");
    try {
      Files.writeString(temporary, text, US_ASCII);
      if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(permissions));
      }
      try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
        channel.force(true);
      }
      return Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
