package dev.trimaran.server.memory.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The Redis commands. Another book has the recipes for the state of connections. */
public final class RedisBook implements RecipeBook {

  private final Target target;

  public RedisBook(Target target) {
    this.target = target;
  }

  @Override
  public Set<String> operations() {
    return Set.of("redis SET");
  }

  @Override
  public Map<String, String> bounded() {
    return Map.of();
  }

  @Override
  public List<Recipe> recipes() {
    return List.of(Recipe.of("SET", client -> checkSmallRequest(), "redis SET"));
  }

  @Override
  public void fill() throws IOException {
    try (Connection redis = new Connection(target.cache())) {
      CacheData.fill(redis);
    }
  }

  @Override
  public void checkSmallRequest() throws IOException {
    try (Connection redis = new Connection(target.cache())) {
      assertThat(redis.call("SET fill:key:0 0")).isEqualTo("OK");
      CacheData.checkSizes(redis);
    }
  }

  @Override
  public void checkData() throws IOException {
    try (Connection redis = new Connection(target.cache())) {
      CacheData.checkContents(redis);
    }
  }
}
