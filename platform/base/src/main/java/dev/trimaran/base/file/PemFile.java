package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads certificates, private keys and CRLs from PEM files (RFC 7468), as written by OpenSSL. Other
 * types of PEM block are ignored, and so is any text outside the blocks and any line that starts
 * with {@code #}.
 *
 * <p>The message of every {@link IOException} is suitable for showing to the user.
 */
public final class PemFile {

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*+(?:-(?!----)[^-]*+)*+)-----END \\1-----");
  private static final Pattern FRAGMENT =
      Pattern.compile("-----(BEGIN|END) [A-Z]|-----B[A-Z ]*\\z");
  private static final Set<String> CERTIFICATE_LABELS = Set.of("CERTIFICATE", "X509 CERTIFICATE");

  /**
   * The first byte of a binary (DER) certificate or key, which is the tag of an ASN.1 sequence. It
   * is also the digit 0, so a file counts as DER only if a multi-byte length follows.
   */
  private static final int DER_SEQUENCE_TAG = 0x30;

  private PemFile() {}

  /**
   * The certificate chain and private key of a server.
   *
   * @param key the private key of the first certificate
   * @param chain the server's certificate, followed by its issuers up to the root
   */
  public record Identity(PrivateKey key, List<X509Certificate> chain) {

    public Identity {
      chain = List.copyOf(chain);
    }

    /** Omits the private key. */
    @Override
    public String toString() {
      return "Identity" + chain.stream().map(X509Certificate::getSubjectX500Principal).toList();
    }
  }

  /** A PEM block: its label, and the text between the BEGIN and END lines. */
  record Block(String label, String body) {

    byte[] decoded() {
      // Text that was copied from JSON or an environment variable has escaped line breaks.
      return Base64.getMimeDecoder().decode(body.replace("\\r", "").replace("\\n", ""));
    }
  }

  /**
   * Reads a certificate chain and its private key. Both may be in the same file.
   *
   * @throws IOException if a file cannot be read or the key does not match the first certificate
   */
  public static Identity identity(Path certificates, Path key) throws IOException {
    List<X509Certificate> chain = certificates(certificates);
    PrivateKey privateKey = PrivateKeys.of(key, blocks(key));
    if (!matches(privateKey, chain.getFirst().getPublicKey())) {
      throw new IOException(
          "the private key in %s does not match the first certificate in %s;"
                  .formatted(key, certificates)
              + " use the matching key, or put the server's certificate first");
    }
    return new Identity(privateKey, chain);
  }

  /** Reads the certificates in a file, which must contain at least one. */
  public static List<X509Certificate> certificates(Path file) throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (Block block : blocks(file)) {
      if (CERTIFICATE_LABELS.contains(block.label())) {
        certificates.add(certificate(file, certificates.size() + 1, block));
      }
    }
    if (certificates.isEmpty()) {
      throw new IOException(
          file
              + " has no certificate in PEM format: the line -----BEGIN CERTIFICATE----- is missing");
    }
    return certificates;
  }

  private static X509Certificate certificate(Path file, int number, Block block)
      throws IOException {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(block.decoded()));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      String problem =
          emptyName(e.toString())
              .orElse("is damaged (" + e.getMessage() + "); copy the whole file again");
      throw new IOException("certificate " + number + " of " + file + " " + problem, e);
    }
  }

  /**
   * Explains an error of the JDK if it is about a certificate's empty subject or issuer, which Go
   * and OpenSSL accept. The result completes a sentence that starts with the certificate.
   */
  public static Optional<String> emptyName(String jdkError) {
    String text = jdkError.toLowerCase(Locale.ROOT);
    if (text.contains("empty issuer dn")) {
      return Optional.of(
          "has an empty issuer name, which Java cannot read; create the CA or self-signed"
              + " certificate again with a subject, such as /CN=ca");
    }
    if (text.contains("empty subject dn") || text.contains("subject field is empty")) {
      return Optional.of(
          "has an empty subject, which Java reads only with a critical subjectAltName; issue it"
              + " again with a subject, such as /CN=node1");
    }
    return Optional.empty();
  }

  /**
   * Reads the certificate revocation lists in a PEM or DER file, which must contain at least one.
   */
  public static List<X509CRL> revocationLists(Path file) throws IOException {
    byte[] content = TextInput.bytes(file);
    List<X509CRL> lists = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      if (isDer(content)) {
        for (InputStream in = new ByteArrayInputStream(content); in.available() > 0; ) {
          lists.add((X509CRL) factory.generateCRL(in));
        }
        return lists;
      }
      for (Block block : blocks(file)) {
        if (block.label().equals("X509 CRL")) {
          lists.add((X509CRL) factory.generateCRL(new ByteArrayInputStream(block.decoded())));
        }
      }
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "%s is damaged or is not a CRL (%s); copy the whole file again"
              .formatted(file, e.getMessage()),
          e);
    }
    if (lists.isEmpty()) {
      throw new IOException(
          file + " has no CRL in PEM or DER format: the line -----BEGIN X509 CRL----- is missing");
    }
    return lists;
  }

  private static boolean isDer(byte[] content) {
    return content.length > 1 && content[0] == DER_SEQUENCE_TAG && content[1] < 0;
  }

  private static List<Block> blocks(Path file) throws IOException {
    byte[] content = TextInput.bytes(file);
    if (isDer(content)) {
      throw new IOException(
          "%s is binary (DER or PKCS #12), not PEM; convert it with: openssl x509 -in %1$s, or"
                  .formatted(file)
              + " openssl pkcs12 -nodes -in "
              + file);
    }
    // Base64 decoding skips a #, so a CA that is commented out would otherwise stay trusted.
    String text =
        TextInput.decode(content, file.toString()).stream()
            .filter(line -> !line.stripLeading().startsWith("#"))
            .collect(Collectors.joining("\n"));
    List<Block> blocks = new ArrayList<>();
    Matcher found = BLOCK.matcher(text);
    while (found.find()) {
      blocks.add(new Block(found.group(1), found.group(2)));
    }
    // A half-written bundle must not pass for a shorter one.
    if (FRAGMENT.matcher(found.replaceAll("")).find()) {
      throw new IOException(
          file
              + " is incomplete or damaged: its -----BEGIN and -----END lines do not match; copy"
              + " the whole file again");
    }
    return blocks;
  }

  private static boolean matches(PrivateKey key, PublicKey publicKey) throws IOException {
    if (key instanceof RSAKey privateKey && publicKey instanceof RSAKey rsaPublicKey) {
      return privateKey.getModulus().equals(rsaPublicKey.getModulus());
    }
    if (!key.getAlgorithm().equals(publicKey.getAlgorithm())) {
      return false;
    }
    try {
      byte[] text = "any text".getBytes(ISO_8859_1);
      Signature signature =
          Signature.getInstance(
              key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
      signature.initSign(key);
      signature.update(text);
      byte[] signed = signature.sign();
      signature.initVerify(publicKey);
      signature.update(text);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // For example, the keys use different curves.
    }
  }
}
