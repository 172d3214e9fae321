package dev.trimaran.server.memory.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The memory that Redis connections hold. The book of Redis commands lists the operations. */
public final class ClientsBook implements RecipeBook {

  private final Target target;

  public ClientsBook(Target target) {
    this.target = target;
  }

  @Override
  public Set<String> operations() {
    return Set.of();
  }

  @Override
  public Map<String, String> bounded() {
    Map<String, String> reasons = new TreeMap<>();
    for (String name : "CACHING CONSISTENCY GETREDIR ID NO-EVICT NO-TOUCH REPLY".split(" ")) {
      reasons.put("redis CLIENT|" + name, "reads or sets a field of fixed size in the session");
    }
    reasons.put("redis CLIENT|UNBLOCK", "sends one short reply to one other client");
    reasons.put("redis CLIENT|HELP", "returns a fixed text");
    reasons.put("redis PUBSUB|HELP", "returns a fixed text");
    return reasons;
  }

  @Override
  public List<Recipe> recipes() {
    return Stream.of(
            FanOuts.recipes(target), RetainedState.recipes(target), SlowClients.recipes(target))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public void checkSmallRequest() throws IOException {
    try (RawClient subscriber = new RawClient(target.cache());
        RawClient publisher = new RawClient(target.cache())) {
      assertThat(subscriber.call("SUBSCRIBE check")).isEqualTo("subscribe check 1");
      publisher.call("PUBLISH check text");
      assertThat(subscriber.read()).isEqualTo("message check text");
    }
  }
}
