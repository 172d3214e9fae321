package dev.trimaran.cli.cert;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.cli.output.Table;
import dev.trimaran.pki.CertificateDirectory;
import dev.trimaran.pki.CertificateDirectory.Entry;
import dev.trimaran.pki.CertificateDirectory.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trimaran cert show}. */
@Command(
    name = "show",
    description = {
      "Lists certificates with their status, expiry time and hosts.",
      "The status is valid, expired, not-yet-valid, revoked, old-ca (renew it before the rotation is"
          + " finished) or unknown-ca. JSON and YAML output also have the issuer, the usage and the"
          + " serial number."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran cert show",
      "  trimaran cert show /etc/etcd/server.crt -o yaml"
    })
final class ShowCommand extends DirectoryCommand {

  private static final Map<String, String> USAGES =
      Map.of("1.3.6.1.5.5.7.3.1", "serverAuth", "1.3.6.1.5.5.7.3.2", "clientAuth");

  @Parameters(
      paramLabel = "FILE",
      description =
          "Certificate files to list instead of the directory. Their status reflects only the"
              + " validity period.")
  List<Path> files = new ArrayList<>();

  @Override
  boolean needsAuthorities() {
    return files.isEmpty();
  }

  @Override
  void run(CertificateDirectory certificates) throws IOException {
    List<Entry> entries = new ArrayList<>(files.isEmpty() ? certificates.entries() : List.of());
    for (Path file : files) {
      for (X509Certificate certificate : PemFile.certificates(file)) {
        entries.add(new Entry(file, certificate, CertificateDirectory.validity(certificate)));
      }
    }
    Table table = new Table("FILE", "NAME", "STATUS", "EXPIRES", "HOSTS");
    List<Map<String, Object>> data = new ArrayList<>();
    for (Entry entry : entries) {
      Map<String, Object> row = new LinkedHashMap<>();
      row.put("file", entry.file().toString());
      row.putAll(describe(entry.certificate(), entry.status()));
      data.add(row);
      table.row(
          entry.file(),
          name(entry.certificate()),
          label(entry.status()),
          entry.certificate().getNotAfter().toInstant(),
          String.join(",", CertificateNames.hosts(entry.certificate())));
    }
    output().result(Map.of("certificates", data), table::print);
  }

  static Map<String, Object> describe(X509Certificate certificate, Status status) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("name", name(certificate));
    data.put("status", label(status));
    data.put("serial", certificate.getSerialNumber().toString(16));
    data.put("issuer", certificate.getIssuerX500Principal().getName());
    data.put("starts", certificate.getNotBefore().toInstant().toString());
    data.put("expires", certificate.getNotAfter().toInstant().toString());
    data.put("hosts", CertificateNames.hosts(certificate));
    data.put("ca", certificate.getBasicConstraints() >= 0);
    data.put("usage", usages(certificate));
    return data;
  }

  private static String name(X509Certificate certificate) {
    return CertificateNames.commonName(certificate)
        .orElseGet(() -> certificate.getSubjectX500Principal().getName());
  }

  private static String label(Status status) {
    return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static List<String> usages(X509Certificate certificate) {
    try {
      List<String> usages = certificate.getExtendedKeyUsage();
      return usages == null
          ? List.of("any")
          : usages.stream().map(id -> USAGES.getOrDefault(id, id)).toList();
    } catch (CertificateParsingException _) {
      return List.of("unreadable");
    }
  }
}
