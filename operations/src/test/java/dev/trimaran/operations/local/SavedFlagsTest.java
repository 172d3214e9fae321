package dev.trimaran.operations.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.operations.local.directory.SavedFlags;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedFlagsTest {
  private static final List<Member> ALL = new Layout(3, "127.0.0.1", 2379, 0, 0).members();
  private final List<String> notes = new ArrayList<>();
  private final WritableDirectory cluster;

  SavedFlagsTest(@TempDir Path directory) {
    cluster = new WritableDirectory(directory);
  }

  /** Returns the flags with which {@code up} starts the first node. */
  private List<String> up(List<Member> stopped, String arguments) throws IOException {
    List<String> words = List.of(arguments.split(" "));
    var options =
        new FlagChange(
            ServerFlags.parse(words.subList(1, words.size())), words.contains("--reset-flags"));
    SavedFlags next = options.applyTo(SavedFlags.read(cluster, ALL), stopped, false, notes::add);
    next.write(cluster);
    return next.of(ALL.getFirst()).words();
  }

  @Test
  void flagsAreKeptUntilTheyAreChangedOrReset() throws IOException {
    up(ALL, "-- --cache-append-only --log-level warn");
    assertThat(up(ALL, "--")).containsExactly("--cache-append-only", "--log-level=warn");
    assertThat(notes).singleElement().asString().contains("--log-level", "--reset-flags");
    assertThat(up(ALL, "-- -log-level=debug"))
        .containsExactly("--cache-append-only", "--log-level=debug");
    assertThat(up(ALL, "--reset-flags")).isEmpty();
    assertThat(up(ALL, "--")).isEmpty();
  }

  @Test
  void consentToDataLossIsNotSavedAndPathsBecomeAbsolute() throws IOException {
    assertThat(up(ALL, "-- --cache-discard-data --force-new-cluster --tls-ca ./ca")).hasSize(3);
    assertThat(up(ALL, "--")).containsExactly("--tls-ca=" + Path.of("ca").toAbsolutePath());
  }

  @Test
  void rejectsAChangeThatNoNodeWouldReceive() throws IOException {
    up(ALL, "-- --log-level warn");
    up(List.of(), "-- --log-level=warn");
    assertThatThrownBy(() -> up(List.of(), "-- --log-level debug"))
        .hasMessageContaining("n1, n2, n3");
    assertThatThrownBy(() -> up(ALL.subList(0, 1), "--reset-flags"))
        .hasMessageContaining("(n2, n3)");
  }

  @Test
  void aNodeKeepsItsOwnFlagsAndANewNodeInheritsOnlyTheSharedFlags() throws IOException {
    up(ALL, "-- --log-level warn");
    up(ALL.subList(0, 1), "-- --cache-zone a");
    assertThat(up(ALL, "--")).containsExactly("--log-level=warn", "--cache-zone=a");
    assertThat(SavedFlags.add(cluster, ALL.getFirst(), ServerFlags.NONE, true).words())
        .containsExactly("--log-level=warn");
  }

  @Test
  void readsTheFilesOfEarlierReleases() throws IOException {
    Files.writeString(cluster.chaosMark(), "--log-level\nwarn\n");
    assertThat(up(ALL, "--")).containsExactly("--log-level=warn");
    Files.writeString(
        cluster.path().resolve("server-flags"),
        "--cache-save\n\n--force-new-cluster\n--cache-append-only \r\n\n");
    assertThat(up(ALL, "--")).containsExactly("--cache-save=", "--cache-append-only");
  }
}
