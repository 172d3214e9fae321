package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.file.Platform;
import dev.trimaran.cli.model.Arguments;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsageHintsTest {

  @Test
  void appendReportsAMissingEventType() {
    String quoted = Platform.isWindows() ? "\"{\"\"total\"\":1}\"" : "'{\"total\":1}'";
    Invocation.of("stream append order-1 {\"total\":1}")
        .assertFails(2, "append order-1 TYPE " + quoted);
  }

  @Test
  void aFlagOfTheServerBelongsAfterTwoHyphens() {
    Invocation.of("up --cache-copies 3").assertFails(2, "trimaran up -- --cache-copies");
    Invocation.of("up --node 3").assertFails(2, "did you mean --nodes?");
  }

  @Test
  void swappedArgumentsAreAnsweredWithTheOrder() {
    Invocation.of("fault leader kill").assertFails(2, "trimaran fault FAULT NODE");
  }

  @Test
  void optionsOfRedisAreAnsweredWithTheirFlags() {
    Invocation.of("cache set a b EX 10").assertFails(2, "use --ttl for EX");
  }

  @Test
  void namesWithBracketsAreNotMistakenForJson() {
    assertThat(List.of("{user}:1", "{user}", "[draft]", "12")).noneMatch(Arguments::looksLikeJson);
  }
}
