package dev.trimaran.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the event store's admin password from a file or the environment. */
final class EventsPasswordTest {

  @TempDir Path directory;

  private static ServerConfig.Events read(Map<String, String> variables, String... flags) {
    List<String> words = new ArrayList<>(List.of("--roles=events"));
    words.addAll(List.of(flags));
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, variables)).events();
  }

  private String file(byte[] content) throws IOException {
    return "--events-admin-password-file=" + Files.write(directory.resolve("password"), content);
  }

  @Test
  void readsAPasswordFileRegardlessOfEncodingAndLineEndings() throws IOException {
    for (String content :
        List.of("pässword", "pässword\n", "pässword\r\n", "\ufeffpässword\r\n", "pässword\nmore")) {
      ServerConfig.Events events = read(Map.of(), file(content.getBytes(UTF_8)));
      assertThat(events.adminPassword().orElseThrow().value()).as(content).isEqualTo("pässword");
      assertThat(events.toString()).doesNotContain("pässword");
    }
    assertThat(read(Map.of(), file("pässword\r\n".getBytes(UTF_16))).adminPassword())
        .contains(new ServerConfig.Secret("pässword"));
    assertThat(
            read(Map.of("TRIMARAN_EVENTS_ADMIN_PASSWORD", "a b"))
                .adminPassword()
                .orElseThrow()
                .value())
        .isEqualTo("a b");
    assertThat(read(Map.of()).adminPassword()).isEmpty();
  }

  @Test
  void rejectsInvalidPasswordSettingsWithTheReason() throws IOException {
    for (String content : List.of("", "\n", "\ufeff", "\r\n ")) {
      String file = file(content.getBytes(UTF_8));
      assertThatThrownBy(() -> read(Map.of(), file)).hasMessageContaining("no password");
    }
    String known = file("changeit\n".getBytes(UTF_8));
    assertThatThrownBy(() -> read(Map.of(), known)).hasMessageContaining("the default password");
    String latin = file("pässword\n".getBytes(ISO_8859_1));
    for (String unreadable : List.of(latin, "--events-admin-password-file=" + directory)) {
      assertThatThrownBy(() -> read(Map.of(), unreadable))
          .hasMessageContaining("--events-admin-password-file")
          .hasMessageContaining(directory.toString());
    }
    assertThatThrownBy(() -> read(Map.of(), "--events-admin-password=secret"))
        .hasMessageContaining("TRIMARAN_EVENTS_ADMIN_PASSWORD")
        .hasMessageNotContaining("secret");
    String good = file("secret".getBytes(UTF_8));
    assertThatThrownBy(() -> read(Map.of("TRIMARAN_EVENTS_ADMIN_PASSWORD", "secret"), good))
        .hasMessageContaining("set only one of them");
  }

  /** This applies even with {@code --insecure-bind}, which a cluster may need for its peer port. */
  @Test
  void remoteAuthenticationRequiresChangingTheDefaultPassword() {
    String on = "--events-authentication=on";
    String all = "--events-listen=0.0.0.0:0";
    assertThat(read(Map.of(), on).requiresPasswordChange()).isFalse();
    assertThat(read(Map.of(), all, "--insecure-bind").requiresPasswordChange()).isFalse();
    assertThat(read(Map.of(), on, all, "--insecure-bind").requiresPasswordChange()).isTrue();
    List<String> tls = List.of("--events-tls-cert=cert.pem", "--events-tls-key=key.pem");
    assertThat(read(Map.of(), all, tls.getFirst(), tls.getLast()).requiresPasswordChange())
        .isTrue();
    assertThat(
            read(Map.of(), all, tls.getFirst(), tls.getLast(), "--insecure-bind")
                .requiresPasswordChange())
        .isTrue();
  }
}
