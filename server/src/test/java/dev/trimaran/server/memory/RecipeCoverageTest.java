package dev.trimaran.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new command, method or route fails this test until its use of memory has been considered. */
@Tag("slow")
class RecipeCoverageTest {

  @Test
  void everyOperationHasARecipeOrIsDeclaredAsBounded() {
    Set<String> operations = new TreeSet<>();
    Set<String> withRecipe = new TreeSet<>();
    Set<String> bounded = new TreeSet<>();
    for (RecipeBook book : Books.open(Target.NONE).values()) {
      try (book) {
        operations.addAll(book.operations());
        bounded.addAll(book.bounded().keySet());
        book.recipes().forEach(recipe -> withRecipe.addAll(recipe.operations()));
      }
    }
    System.out.println(operations.size() + " operations, " + withRecipe.size() + " with a recipe");

    assertThat(operations).isNotEmpty();
    assertThat(without(without(operations, withRecipe), bounded))
        .as("operations that have no recipe and are not declared as bounded")
        .isEmpty();
    assertThat(without(withRecipe, operations)).as("recipes for unknown operations").isEmpty();
    assertThat(without(bounded, operations)).as("unknown bounded operations").isEmpty();
  }

  private static Set<String> without(Set<String> all, Set<String> excluded) {
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(excluded);
    return rest;
  }
}
