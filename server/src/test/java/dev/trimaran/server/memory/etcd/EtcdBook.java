package dev.trimaran.server.memory.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** etcd's services, over gRPC and over plain frames. */
public final class EtcdBook implements RecipeBook {

  private final StoreData data;

  public EtcdBook(Target target) {
    data = new StoreData(target.kv());
  }

  @Override
  public Set<String> operations() {
    return Set.of();
  }

  @Override
  public Map<String, String> bounded() {
    return Map.of();
  }

  @Override
  public List<Recipe> recipes() {
    return List.of(
        Recipe.of("count", client -> assertThat(data.count(StoreData.ALL)).isPositive()));
  }

  @Override
  public void fill() {
    data.putTiny(StoreData.TINY, StoreData.TINY_KEYS, 0);
    data.fillLarge();
  }

  @Override
  public void checkSmallRequest() {
    data.checkSmallRequest();
  }

  @Override
  public void checkData() {
    data.check();
  }

  @Override
  public void close() {
    data.close();
  }
}
