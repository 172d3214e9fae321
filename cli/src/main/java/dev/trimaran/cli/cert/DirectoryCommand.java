package dev.trimaran.cli.cert;

import static dev.trimaran.operations.local.layout.ClusterDirectory.shellQuote;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.pki.CertificateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Option;

/** A subcommand that works on a certificate directory. */
abstract class DirectoryCommand extends ConsoleCommand {

  /** A hundred years. X.509 cannot represent a date after the year 9999. */
  static final int MAX_DAYS = 36_500;

  @Option(
      names = "--dir",
      paramLabel = "DIRECTORY",
      defaultValue = "certs",
      description =
          "Directory of the CAs and certificates (default: certs). For a cluster of up --secure,"
              + " use the subdirectory certs of the cluster directory.")
  Path directory = Path.of("certs");

  abstract void run(CertificateDirectory certificates) throws IOException;

  /** Returns whether the CAs must exist before the subcommand runs. */
  boolean needsAuthorities() {
    return true;
  }

  @Override
  public final void run() {
    CertificateDirectory certificates = new CertificateDirectory(directory);
    if (needsAuthorities() && !certificates.isInitialized()) {
      Path missing =
          Files.exists(certificates.authority())
              ? certificates.peerAuthority()
              : certificates.authority();
      throw TrimaranException.wrongState(
          "NO_CA",
          "there is no CA in " + directory + ": " + missing + " is missing",
          "name the right directory with --dir, or create the CAs with: " + command("init"));
    }
    try {
      run(certificates);
    } catch (IllegalArgumentException e) {
      throw usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw TrimaranException.failed("BAD_FILE", Failures.describe(e), "");
    }
  }

  /** Returns a command line for the same directory. */
  final String command(String words) {
    String path = directory.toString();
    return "trimaran cert " + words + (path.equals("certs") ? "" : " --dir " + shellQuote(path));
  }

  static Duration validity(int days) {
    if (days < 1 || days > MAX_DAYS) {
      throw usage("--days must be between 1 and " + MAX_DAYS + ", but is " + days);
    }
    return Duration.ofDays(days);
  }

  static Instant expiry(Path certificate) throws IOException {
    return PemFile.certificates(certificate).getFirst().getNotAfter().toInstant();
  }

  static TrimaranException usage(String message) {
    return TrimaranException.usage(message, "");
  }
}
