package dev.trimaran.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.subjects.SubjectKey;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Overwriting the key file must not lose keys, because the file may be their only copy. */
final class KeyFileTest {

  private static final SubjectKey ANNA = key("anna", 1, "a");
  private static final SubjectKey BERT = key("bert", 2, "b");

  @TempDir private Path directory = Path.of("");

  private static SubjectKey key(String subject, long id, String bytes) {
    return SubjectKey.newBuilder()
        .setSubject(subject)
        .setIdLeast(id)
        .setWrapped(ByteString.copyFromUtf8(bytes))
        .build();
  }

  @Test
  void rejectsAnUpdateThatWouldLoseKeysFromTheFile() throws IOException {
    KeyFile file = new KeyFile(directory.resolve("keys.bin"));
    file.checkNothingIsLost(List.of());
    file.write(List.of(ANNA, BERT));
    assertThatThrownBy(() -> file.checkNothingIsLost(List.of()))
        .isInstanceOf(TrimaranException.class)
        .hasMessageContaining("has 2 keys that this event store neither holds nor has erased");
    assertThatThrownBy(() -> file.checkNothingIsLost(List.of(BERT, key("anna", 3, "new"))))
        .as("anna has another key")
        .hasMessageContaining("has 1 keys");
    file.checkNothingIsLost(List.of(key("anna", 1, "wrapped anew"), BERT));
    SubjectKey forgotten = SubjectKey.newBuilder().setSubject("anna").build();
    file.checkNothingIsLost(List.of(BERT, forgotten));
    assertThat(file.read()).containsExactly(ANNA, BERT);
  }

  @Test
  void rejectsAFileOfALaterRelease() throws IOException {
    Path path = directory.resolve("keys.bin");
    try (OutputStream out = Files.newOutputStream(path)) {
      ANNA.writeDelimitedTo(out);
      SubjectKey.newBuilder().setIdMost(-1).setIdLeast(1).build().writeDelimitedTo(out);
    }
    assertThatThrownBy(() -> new KeyFile(path).read())
        .hasMessageContaining("format version 2")
        .hasMessageContaining("the release that wrote it");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void onlyTheOwnerCanReadTheKeyFile() throws IOException {
    Path path = Files.writeString(directory.resolve("keys.bin"), "for all to read");
    KeyFile file = new KeyFile(path);
    assertThatThrownBy(() -> file.checkNothingIsLost(List.of())).isInstanceOf(IOException.class);
    file.write(List.of(ANNA));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
    assertThat(directory).isDirectoryNotContaining("glob:**.new");
  }
}
