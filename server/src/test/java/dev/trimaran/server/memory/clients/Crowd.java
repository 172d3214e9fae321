package dev.trimaran.server.memory.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The connections of one run of a recipe, which are closed together. */
final class Crowd implements AutoCloseable {

  interface Scenario {
    /** Runs with a name for its keys and channels that no concurrent run uses. */
    void run(Crowd crowd, String name) throws Exception;
  }

  private final int port;
  private final List<RawClient> clients = new ArrayList<>();

  private Crowd(int port) {
    this.port = port;
  }

  /** Returns a recipe without concurrent clients, because its scenario opens many connections. */
  static Recipe recipe(Target target, String title, String commands, Scenario scenario) {
    Recipe.Request request =
        client -> {
          try (Crowd crowd = new Crowd(target.cache())) {
            scenario.run(crowd, "crowd:" + client);
          }
        };
    String[] operations =
        Stream.of(commands.split(" ")).map(name -> "redis " + name).toArray(String[]::new);
    return Recipe.of(title, request, operations).withClients(0);
  }

  RawClient open() throws IOException {
    clients.add(new RawClient(port));
    return clients.getLast();
  }

  /** Opens connections that each send a request, and checks the start of each reply. */
  List<RawClient> open(int count, String request, String reply) throws IOException {
    List<RawClient> opened = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      opened.add(open());
      assertThat(opened.getLast().call(request)).startsWith(reply);
    }
    return opened;
  }

  @Override
  public void close() throws IOException {
    for (RawClient client : clients) {
      client.close();
    }
  }
}
