package dev.trimaran.benchmarks.kv;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Mutual TLS for the clients and the peers of a benchmark cluster, which all share one certificate.
 *
 * @param flags etcd's flags for each node
 * @param client the configuration of the clients
 */
record ClusterTls(List<String> flags, Tls client) {

  /** Writes a new CA certificate, and a certificate with its key, into the directory. */
  static ClusterTls create(Path directory) throws IOException {
    var authority = CertificateAuthority.create("benchmark CA");
    Path ca = authority.writeCertificate(directory.resolve("ca.crt"));
    Credential.Paths node =
        authority.issue(CertificateRequest.node("node", "127.0.0.1")).write(directory, "node");
    List<String> flags = new ArrayList<>();
    for (String prefix : List.of("--", "--peer-")) {
      flags.add(prefix + "cert-file=" + node.certificate());
      flags.add(prefix + "key-file=" + node.key());
      flags.add(prefix + "trusted-ca-file=" + ca);
      flags.add(prefix + "client-cert-auth");
    }
    return new ClusterTls(flags, node.tls().trust(ca).load());
  }
}
