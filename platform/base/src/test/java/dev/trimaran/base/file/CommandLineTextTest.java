package dev.trimaran.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandLineTextTest {

  @Test
  void preservesArgumentsThatTheJvmHasDecoded() {
    String[] words = {"José", "Ünal İı", "سلام ٣", "日本", "😀", "", "„x“", "a\nb"};
    assertThat(CommandLineText.arguments(words.clone())).containsExactly(words);
  }

  @Test
  void splitsAWindowsCommandLineWithoutExpandingIt() {
    String line =
        "put  東京 a* \"\" \"a b\"c \"{\\\"n\\\":1}\" C:\\a\\ \"C:\\b\\\\\" \"x\"\"y\" \"open ";
    assertThat(CommandLineText.splitAsOnWindows(line))
        .containsExactly(
            "put", "東京", "a*", "", "a bc", "{\"n\":1}", "C:\\a\\", "C:\\b\\", "x\"y", "open ");
  }

  @Test
  void rejectsAnArgumentThatTheJvmCouldNotDecode() {
    assertThatThrownBy(() -> CommandLineText.arguments(new String[] {"put", "Jos\uFFFD"}))
        .hasMessageContainingAll("argument 2", "enter the text as UTF-8");
  }

  @Test
  void rejectsAnUndecodableEnvironmentVariable() {
    Map<String, String> environment = Map.of("OTHER", "\uFFFD", "TRIMARAN_NAME", "zo\uFFFD");
    CommandLineText.requireDecodable(environment, "ETCD_");
    assertThatThrownBy(() -> CommandLineText.requireDecodable(environment, "TRIMARAN_"))
        .hasMessageContaining("TRIMARAN_NAME");
  }
}
