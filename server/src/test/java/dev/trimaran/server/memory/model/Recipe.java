package dev.trimaran.server.memory.model;

import java.util.Set;

/**
 * A way to make a node use as much memory as some operations allow. The oracle calls {@code
 * prepare}, runs {@code request} once alone and once from {@code clients} threads, and calls {@code
 * cleanUp}.
 *
 * <p>A request may be answered, or rejected with its protocol's error for a limit. It must throw
 * after any other outcome, such as a wrong result.
 *
 * @param operations the operations that this recipe really sends
 */
public record Recipe(
    String name, Set<String> operations, Step prepare, Request request, int clients, Step cleanUp) {

  public interface Step {
    void run() throws Exception;
  }

  public interface Request {
    /** The client number is 0 in the single-client phase, and 1 to {@code clients} otherwise. */
    void send(int client) throws Exception;
  }

  public static Recipe of(String name, Request request, String... operations) {
    return new Recipe(name, Set.of(operations), () -> {}, request, 16, () -> {});
  }

  public Recipe before(Step step) {
    return new Recipe(name, operations, step, request, clients, cleanUp);
  }

  public Recipe after(Step step) {
    return new Recipe(name, operations, prepare, request, clients, step);
  }

  public Recipe withClients(int count) {
    return new Recipe(name, operations, prepare, request, count, cleanUp);
  }
}
