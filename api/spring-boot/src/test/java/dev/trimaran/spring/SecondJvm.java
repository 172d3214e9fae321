package dev.trimaran.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.DayOfWeek;

/**
 * An instance in another process, which has its own identity hash codes and singletons. Each
 * request and each reply is one line. The process exits at the end of its input.
 */
final class SecondJvm implements ServiceInstance, AutoCloseable {
  /** The prefix that distinguishes a reply from log output. */
  private static final String REPLY = "reply ";

  private final Process process;
  private final PrintWriter requests;

  SecondJvm() throws IOException {
    process =
        new ProcessBuilder(ChildJvm.java(SecondJvm.class.getName(), "256m"))
            .redirectErrorStream(true)
            .start();
    requests = new PrintWriter(process.outputWriter(UTF_8), true);
  }

  /** Starts an application in the background. */
  void startApplication(URL classes, String... properties) {
    requests.println(classes);
    requests.println(String.join(" ", properties));
  }

  void stopApplication() throws IOException {
    assertThat(ask("")).as("an enum's hash code").isNotEqualTo("" + DayOfWeek.MONDAY.hashCode());
  }

  @Override
  public Reply run(Call call) throws IOException {
    String[] words =
        ask(call.action() + " " + call.number() + " " + call.keySeed() + " " + call.version())
            .split(" ", 2);
    return new Reply(Boolean.parseBoolean(words[0]), words[1]);
  }

  private String ask(String request) throws IOException {
    requests.println(request);
    BufferedReader output = process.inputReader(UTF_8);
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(REPLY)) {
        return line.substring(REPLY.length());
      }
      System.err.println("second JVM: " + line);
    }
    throw new IOException("the second JVM has exited; see its output above");
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("second.jvm", "true");
    var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String classes = input.readLine(); classes != null; classes = input.readLine()) {
      try (var loader = new URLClassLoader(new URL[] {URI.create(classes).toURL()})) {
        Class<?> service = loader.loadClass("Service");
        Applications.runner()
            .withClassLoader(loader)
            .withBean(service)
            .withPropertyValues(input.readLine().split(" "))
            .run(context -> serve(ServiceInstance.of(context, service), input));
      }
      reply("" + DayOfWeek.MONDAY.hashCode());
    }
  }

  private static void serve(ServiceInstance instance, BufferedReader input) throws Exception {
    for (String line = input.readLine(); line != null && !line.isEmpty(); line = input.readLine()) {
      String[] words = line.split(" ");
      Reply reply =
          instance.run(
              new Call(
                  words[0],
                  Integer.parseInt(words[1]),
                  Long.parseLong(words[2]),
                  Long.parseLong(words[3])));
      reply(reply.isHit() + " " + reply.fault());
    }
  }

  private static void reply(String text) {
    System.out.println(REPLY + text);
  }
}
