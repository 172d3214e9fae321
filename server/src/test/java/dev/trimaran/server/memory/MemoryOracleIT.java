package dev.trimaran.server.memory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No request within the documented limits makes a node exit, and {@link OrdinaryWork} succeeds. One
 * {@link FullNode} serves the recipes of all {@link Books}, and is replaced only after a failure.
 *
 * <p>{@code -Drecipes=REGEX} selects recipes by their title, {@code book: name}. {@code
 * -Dtest.launcher=PATH} tests another build; add {@code -Daccount=false} if it has no memory
 * accounting.
 */
@Tag("soak")
class MemoryOracleIT {

  /** These categories retain recent writes up to a limit, so they do not return to the baseline. */
  private static final Set<String> RETAINED = Set.of("raft", "cache_replication");

  /** The memory of the connections that the books keep open. */
  private static final long IDLE_BYTES = 512 << 10;

  @TempDir private static Path directory;

  private static @Nullable FullNode node;
  private static Map<String, Long> initialBytes = Map.of();

  static List<Arguments> recipes() {
    Pattern selection = Pattern.compile(System.getProperty("recipes", ""));
    List<Arguments> recipes = new ArrayList<>();
    Books.open(Target.NONE)
        .forEach((title, book) -> {
          try (book) {
            book.recipes().stream()
                .filter(recipe -> selection.matcher(title + ": " + recipe.name()).find())
                .forEach(recipe -> recipes.add(arguments(title, recipe.name())));
          }
        });
    return recipes;
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("recipes")
  void theNodeSurvivesAndReleasesItsMemory(String book, String name) throws Exception {
    String title = book + ": " + name;
    try {
      if (node == null) {
        node = new FullNode(directory);
        node.startAndFill();
        initialBytes = node.workBytes();
      }
      List<Recipe> named =
          requireNonNull(node.books().get(book)).recipes().stream()
              .filter(r -> r.name().equals(name))
              .toList();
      assertThat(named).hasSize(1);
      title += " " + named.getFirst().operations();
      long start = System.nanoTime();
      run(node, named.getFirst());
      System.out.println("survived " + (System.nanoTime() - start) / 1_000_000 + " ms " + title);
    } catch (Exception | AssertionError e) {
      try (FullNode failed = requireNonNull(node)) {
        node = null;
        String memory = failed.describeMemory();
        Await.pause(Duration.ofMillis(500)); // A client can notice an exit before this process.
        String outcome = (failed.process().isAlive() ? "FAILED " : "EXITED ") + title;
        System.out.println(outcome);
        throw new AssertionError(
            outcome + ": " + e + "\n" + memory + "\n" + failed.process().tail(), e);
      }
    }
  }

  @AfterAll
  static void theDataIsIntact() throws Exception {
    try (FullNode last = node) {
      if (last != null) {
        for (RecipeBook book : last.books().values()) {
          book.checkData();
        }
      }
    }
  }

  private static void run(FullNode node, Recipe recipe) throws Exception {
    recipe.prepare().run();
    recipe.request().send(0);
    Concurrently.forEach(
        IntStream.rangeClosed(1, recipe.clients()).boxed().toList(), recipe.request()::send);
    recipe.cleanUp().run();
    if (Boolean.parseBoolean(System.getProperty("account", "true"))) {
      Await.that("the memory is released")
          .failFast(() -> !node.process().isAlive())
          .untilAsserted(() -> checkAccount(node));
    }
    node.checkSmallRequests();
  }

  private static void checkAccount(FullNode node) throws IOException {
    Map<String, Long> used = node.workBytes();
    assertThat(used).isNotEmpty();
    used.keySet().removeAll(RETAINED);
    used.forEach((purpose, bytes) ->
        assertThat(bytes)
            .as(purpose)
            .isBetween(0L, initialBytes.getOrDefault(purpose, 0L) + IDLE_BYTES));
  }
}
