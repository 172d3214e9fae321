package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import dev.trimaran.raft.client.KvClient;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs an import on a terminal, whose progress line and input trigger the test's actions. */
final class ScriptedImport {

  private static final Runnable NOTHING = () -> {};

  /** Runs once, when the import has chosen the revision from which it will replay changes. */
  Runnable beforeCopy = NOTHING;

  /** Runs once on the import's thread, which meanwhile consumes no events of its open watch. */
  Runnable whileStalled = NOTHING;

  /** Runs once while the import follows. The user presses Enter when it returns. */
  Runnable beforeCutover = NOTHING;

  Invocation run(String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var terminal =
        new PrintStream(err, true, UTF_8) {
          @Override
          public void print(String text) {
            super.print(text);
            if (text.contains("copying leases")) {
              beforeCopy.run();
              beforeCopy = NOTHING;
            } else if (text.contains("following: ")) {
              whileStalled.run();
              whileStalled = NOTHING;
            }
          }
        };
    var action = new CompletableFuture<Boolean>();
    var keyboard =
        new InputStream() {
          @Override
          public int read() {
            action.completeAsync(
                () -> {
                  beforeCutover.run();
                  beforeCutover = NOTHING;
                  return true;
                },
                Runnable::run);
            return '\n';
          }

          @Override
          public int read(byte[] into, int offset, int length) {
            return 0; // Nothing was typed before the prompt.
          }
        };
    int exit =
        new Cli(new Console(keyboard, new PrintStream(out, true, UTF_8), terminal, true))
            .run(line.split(" "));
    action.getNow(true); // Throws the failure of an action.
    assertThat(List.of(beforeCopy, whileStalled, beforeCutover))
        .as("the import has triggered every action: %s", err.toString(UTF_8))
        .containsOnly(NOTHING);
    return new Invocation(
        exit,
        out.toString(UTF_8),
        err.toString(UTF_8)
            .replace(System.lineSeparator(), "\n")
            .replaceAll("\r[^\r\n]*(?=\r)", ""));
  }

  static void assertEqual(Invocation ran, KvClient source, KvClient target) {
    assertThat(ran.success()).contains("complete: the source and the target are equal");
    assertThat(KvFixtures.contents(target).equals(KvFixtures.contents(source)))
        .as("equal contents")
        .isTrue();
    assertThat(KvFixtures.leases(target)).isEqualTo(KvFixtures.leases(source));
  }
}
