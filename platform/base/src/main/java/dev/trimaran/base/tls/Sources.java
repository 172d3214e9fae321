package dev.trimaran.base.tls;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.file.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files and names from which a {@link Generation} is loaded.
 *
 * @param dialling the certificate for outgoing connections, if it differs from {@code identity}
 * @param verifies whether the other side's certificate is verified
 */
record Sources(
    Optional<KeyFiles> identity,
    Optional<KeyFiles> dialling,
    Optional<Path> authorities,
    Optional<Path> revocations,
    List<String> allowedNames,
    boolean verifies) {

  /** A certificate file and its key file. */
  record KeyFiles(Path certificate, Path key) {}

  Optional<KeyFiles> keyFiles(Side side) {
    return side == Side.CLIENT && dialling.isPresent() ? dialling : identity;
  }

  /**
   * Returns a hash of the content of all files. Modification times would miss a change, because
   * Kubernetes replaces a mounted secret by switching a symbolic link.
   */
  String fingerprint() throws IOException {
    List<Path> files = new ArrayList<>();
    for (KeyFiles pair : Stream.concat(identity.stream(), dialling.stream()).toList()) {
      files.addAll(List.of(pair.certificate(), pair.key()));
    }
    authorities.ifPresent(files::add);
    revocations.ifPresent(files::add);
    StringBuilder hashes = new StringBuilder();
    for (Path file : files) {
      if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
        throw new IOException(
            file + " is a pipe or device, which cannot be read twice; use a regular file");
      }
      hashes.append(Digests.sha256Hex(PemFile.bytes(file)));
    }
    return hashes.toString();
  }
}
