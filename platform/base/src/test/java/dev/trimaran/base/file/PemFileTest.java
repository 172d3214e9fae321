package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates and keys written by OpenSSL: the same three keys in each of its formats. */
class PemFileTest {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "ec, ec-pkcs8, EC",
    "ec, ec-sec1, EC",
    "rsa, rsa-pkcs8, RSA",
    "rsa, rsa-pkcs1, RSA",
    "ed25519, ed25519-pkcs8, EdDSA"
  })
  void loadsAPrivateKeyInEverySupportedFormat(String name, String key, String algorithm)
      throws IOException {
    PemFile.Identity identity =
        PemFile.identity(sample(name + "-certificate.pem"), sample(key + ".pem"));
    assertThat(identity.key().getAlgorithm()).isEqualTo(algorithm);
    assertThat(identity.chain().getFirst().getSubjectX500Principal().getName())
        .isEqualTo("CN=" + name);
  }

  @Test
  void readsTheCurveFromASeparateEcParametersBlock() throws IOException {
    // The key of ec-sec1 without the optional parts of RFC 5915: its curve and its public key.
    String text = text("ec-sec1.pem");
    byte[] whole = java.util.Base64.getMimeDecoder().decode(body(text, "EC PRIVATE KEY"));
    byte[] bare = java.util.Arrays.copyOf(whole, 2 + 3 + 2 + 32);
    bare[1] = (byte) (bare.length - 2);
    String key =
        "-----BEGIN EC PRIVATE KEY-----\n"
            + java.util.Base64.getEncoder().encodeToString(bare)
            + "\n-----END EC PRIVATE KEY-----\n";
    String curve =
        "-----BEGIN EC PARAMETERS-----"
            + body(text, "EC PARAMETERS")
            + "-----END EC PARAMETERS-----\n";
    Path certificate = sample("ec-certificate.pem");
    assertThat(PemFile.identity(certificate, write(curve + key)).chain()).hasSize(1);
    Path file = write(key);
    assertThatThrownBy(() -> PemFile.identity(certificate, file))
        .hasMessageContainingAll("does not name its curve", "openssl pkcs8 -topk8 -nocrypt -in");
  }

  @Test
  void readsAKeyAndChainFromOneFileWithTextBetweenBlocks() throws IOException {
    String all =
        "\uFEFFBag Attributes\n  friendlyName: node-1\n"
            + text("ec-sec1.pem")
            + "subject=CN = ec\n"
            + text("ec-certificate.pem")
            + text("rsa-certificate.pem");
    Path windows = Files.write(directory.resolve("all"), all.replace("\n", "\r\n").getBytes(UTF_8));
    assertThat(PemFile.identity(windows, windows).chain()).hasSize(2);
    assertThat(PemFile.certificates(windows)).hasSize(2);
    Path unicode = Files.write(directory.resolve("all"), all.getBytes(UTF_16LE));
    assertThat(PemFile.certificates(unicode)).hasSize(2);
    Path indented = write(all.replace("\n", "\n    "));
    assertThat(PemFile.identity(indented, indented).chain()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "ec-certificate.pem, rsa-pkcs8.pem, does not match the first certificate",
    "ec-certificate.pem, ec-encrypted.pem, openssl pkcs8 -topk8 -nocrypt -in",
    "ec-certificate.pem, ec-sec1-encrypted.pem, has a password",
    "ec-certificate.pem, ec-certificate.pem, has no private key",
    "ec-pkcs8.pem, ec-pkcs8.pem, has no certificate",
    "ec-certificate.der, ec-pkcs8.pem, convert it with: openssl x509 -in",
  })
  void rejectsUnusableFilesWithAnExplanation(String certificate, String key, String why)
      throws IOException {
    Path first = sample(certificate);
    Path second = sample(key);
    assertThatThrownBy(() -> PemFile.identity(first, second))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(why);
  }

  @Test
  void reportsACorruptCertificateOrKey() throws IOException {
    Path certificate = write(text("ec-certificate.pem").replace("MII", "AAA"));
    assertThatThrownBy(() -> PemFile.certificates(certificate))
        .hasMessageContaining("certificate 1 of");
    Path key = write(text("ec-sec1.pem").replace("MHc", "AHc"));
    assertThatThrownBy(() -> PemFile.identity(sample("ec-certificate.pem"), key))
        .hasMessageContaining("it is damaged");
  }

  @Test
  void aTruncatedBundleIsRejected() throws IOException {
    String second = text("rsa-certificate.pem").strip();
    for (int length : new int[] {7, 20, 200, second.length() - 1}) {
      Path file = write(text("ec-certificate.pem") + second.substring(0, length));
      assertThatThrownBy(() -> PemFile.certificates(file)).hasMessageContaining("is incomplete");
    }
  }

  @Test
  void aCertificateThatIsCommentedOutIsIgnored() throws IOException {
    String comment = text("rsa-certificate.pem").replaceAll("(?m)^", "# ");
    assertThat(PemFile.certificates(write(comment + text("ec-certificate.pem")))).hasSize(1);
  }

  @Test
  void escapedLineBreaksAndALeadingZeroAreAccepted() throws IOException {
    String text = "0: Certificate\n" + text("ec-certificate.pem").replace("\n", "\\n");
    assertThat(PemFile.certificates(write(text))).hasSize(1);
  }

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("file"), text);
  }

  private static String body(String text, String label) {
    String begin = "-----BEGIN " + label + "-----";
    return text.substring(
        text.indexOf(begin) + begin.length(), text.indexOf("-----END " + label + "-----"));
  }

  private static String text(String name) throws IOException {
    try (InputStream in = PemFileTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), UTF_8);
    }
  }

  private Path sample(String name) throws IOException {
    try (InputStream in = PemFileTest.class.getResourceAsStream(name)) {
      return Files.write(directory.resolve(name), Objects.requireNonNull(in, name).readAllBytes());
    }
  }

  @Test
  void explainsAnEmptyIssuer() {
    Path file = Path.of("src/test/resources/dev/trimaran/base/file/empty-names-certificate.pem");
    assertThatThrownBy(() -> PemFile.certificates(file))
        .hasMessageContaining("has an empty issuer");
  }
}
