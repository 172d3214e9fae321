package dev.trimaran.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import org.junit.jupiter.api.Test;

class FlagPhrasesTest {

  @Test
  void hintsMentionFlagsOnlyInTheCli() {
    for (Phrase phrase : Phrase.values()) {
      assertThat(phrase.toString()).doesNotContain("--");
      assertThat(FlagPhrases.of(phrase)).contains("--");
    }
  }

  @Test
  void namesTheFlagsAfterACallerHasExtendedTheHint() {
    var failure =
        assertThrows(
            TrimaranException.class, () -> Endpoints.parse(Service.KV, "https://root:hush@a:1"));
    assertThat(failure.message() + failure.hint()).doesNotContain("--");
    var shown =
        Failures.rephrase(
            failure.withHint(failure.hint() + "; node count").asTransient(), FlagPhrases::of);
    assertThat(shown.message()).endsWith("pass the user to --user");
    assertThat(shown.hint()).endsWith("as in --endpoints 127.0.0.1:2379; node count");
  }
}
