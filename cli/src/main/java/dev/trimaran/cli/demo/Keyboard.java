package dev.trimaran.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.Platform;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads single key presses from a terminal without waiting for Enter, or characters from a pipe. On
 * Windows, a terminal delivers the keys only after Enter.
 */
final class Keyboard implements AutoCloseable {

  private final BlockingQueue<Character> keys = new LinkedBlockingQueue<>();
  private final String settings;

  Keyboard(InputStream in) throws IOException, InterruptedException {
    settings = Platform.isWindows() ? "" : stty("-g");
    if (!settings.isEmpty()) {
      stty("-icanon", "-echo", "min", "1");
    }
    Thread.ofPlatform().daemon().start(() -> read(in));
  }

  private void read(InputStream in) {
    try {
      for (int key = in.read(); key >= 0; key = in.read()) {
        keys.add(Character.toLowerCase((char) key));
      }
    } catch (IOException _) {
      // Without keyboard input, the demo runs until Ctrl-C.
    }
  }

  /** Returns the next key, or a space if no key is pressed within one second. */
  char next() throws InterruptedException {
    return Objects.requireNonNullElse(keys.poll(1, TimeUnit.SECONDS), ' ');
  }

  /** Runs {@code stty} and returns its output, or an empty string if there is no terminal. */
  private static String stty(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "stty \"$@\"", "sh"));
    command.addAll(List.of(words));
    Process stty =
        new ProcessBuilder(command)
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (InputStream out = stty.getInputStream()) {
      String output = new String(out.readAllBytes(), UTF_8).strip();
      return stty.waitFor() == 0 ? output : "";
    }
  }

  @Override
  public void close() throws IOException {
    try {
      if (!settings.isEmpty()) {
        stty(settings);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
