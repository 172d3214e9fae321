package dev.trimaran.operations.backup;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.operations.format.KeyExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A file with the encryption keys of data subjects (the people whose personal data is encrypted).
 * The file may be the only copy of those keys.
 */
final class KeyFile {

  private final Path path;

  KeyFile(Path path) {
    this.path = path.toAbsolutePath();
  }

  List<SubjectKey> read() throws IOException {
    return KeyExport.read(path);
  }

  /**
   * Fails if overwriting the file would lose a key that the cluster does not have. Keys of data
   * subjects that the cluster has erased are exempt, because those keys are meant to be destroyed.
   *
   * @param exported the keys exported by the cluster; an empty key denotes an erased subject
   */
  void checkNothingIsLost(List<SubjectKey> exported) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    Set<SubjectKey> exportedKeys = new HashSet<>();
    exported.forEach(key -> exportedKeys.add(withoutKeyMaterial(key)));
    long lost =
        read().stream()
            .filter(key -> !exportedKeys.contains(withoutKeyMaterial(key)))
            .filter(key -> !exportedKeys.contains(erased(key.getSubject())))
            .count();
    if (lost > 0) {
      throw TrimaranException.failed(
          "KEYS_WOULD_BE_LOST",
          String.format(
              Locale.ROOT,
              "%s was not overwritten, because it has %d keys that this event store neither holds"
                  + " nor has erased",
              path,
              lost),
          "import them with trimaran stream keys --from "
              + path
              + ", choose another file, or discard them with trimaran stream keys --force");
    }
  }

  private static SubjectKey erased(String subject) {
    return SubjectKey.newBuilder().setSubject(subject).build();
  }

  /**
   * Returns the key without its key material. The material is encrypted with the cluster's master
   * key and changes whenever the master key does, so it must be ignored when keys are compared.
   */
  private static SubjectKey withoutKeyMaterial(SubjectKey key) {
    return key.toBuilder().clearWrapped().build();
  }

  void write(List<SubjectKey> keys) throws IOException {
    KeyExport.write(path, keys);
  }
}
