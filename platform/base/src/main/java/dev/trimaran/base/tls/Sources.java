package dev.trimaran.base.tls;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.file.TextInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The files and names from which a {@link Generation} is loaded.
 *
 * @param dialling the certificate for outgoing connections, if it differs from {@code identity}
 * @param verifies whether the other side's certificate is verified
 * @param keys a client's certificates in memory, which take precedence over the files
 */
record Sources(
    Optional<KeyFiles> identity,
    Optional<KeyFiles> dialling,
    Optional<Path> authorities,
    Optional<Path> revocations,
    List<String> allowedNames,
    boolean verifies,
    Supplier<TlsKeys> keys) {

  /** A certificate file and its key file. */
  record KeyFiles(Path certificate, Path key) {}

  /** Names this side's certificate in a message. */
  String certificateName(Side side) {
    return (side == Side.CLIENT && dialling.isPresent() ? dialling : identity)
        .map(files -> "the certificate in " + files.certificate())
        .orElse("the certificate in the key store");
  }

  TlsKeys inMemory() throws IOException {
    try {
      return keys.get();
    } catch (RuntimeException e) {
      throw new IOException(e.getMessage(), e);
    }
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
    StringBuilder hashes = new StringBuilder(inMemory().fingerprint());
    for (Path file : files) {
      if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
        throw new IOException(
            file + " is a pipe or device, which cannot be read twice; use a regular file");
      }
      hashes.append(Digests.sha256Hex(TextInput.bytes(file)));
    }
    return hashes.toString();
  }
}
