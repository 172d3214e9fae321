package dev.trimaran.cli.demo;

import java.util.ArrayList;
import java.util.concurrent.BlockingQueue;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Single keys of a terminal, without Enter; from a pipe, its letters. */
final class Keyboard implements AutoCloseable {

  private final BlockingQueue<Character> keys = new LinkedBlockingQueue<>();
  private final String settings;

  Keyboard(InputStream in) throws IOException, InterruptedException {
    settings = stty("-g");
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
      // Without keys the demo goes on until Ctrl-C.
    }
  }

  /** A space when none comes within a second. */
  char next() throws InterruptedException {
    return Objects.requireNonNullElse(keys.poll(1, TimeUnit.SECONDS), ' ');
  }

  /** What it prints; nothing where there is no terminal. */
  private static String stty(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "stty \"$@\"", "sh"));
    command.addAll(List.of(words));
    Process stty =
        new ProcessBuilder(command)
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (InputStream out = stty.getInputStream()) {
      String said = new String(out.readAllBytes(), UTF_8).strip();
      return stty.waitFor() == 0 ? said : "";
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
