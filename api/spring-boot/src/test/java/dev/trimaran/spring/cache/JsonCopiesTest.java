package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.api.Codec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.StandardEnvironment;

class JsonCopiesTest {
  private static final Codec<Box> JAVA_API = Codec.of(Box.class);

  record Box(Object content) {}

  public static final class Endless {
    public Iterator<String> getLines() {
      return Stream.generate(() -> "line").iterator();
    }
  }

  public static final class Unfinished {
    public String getName() {
      throw new AssertionError("not implemented");
    }
  }

  public static final class Counting {
    static int totalCalls;
    int calls;

    public int getCalls() {
      totalCalls++;
      calls++;
      return calls;
    }
  }

  public static class Plain {
    static int constructions;
    public int id;

    public Plain() {
      constructions++;
    }
  }

  private static ClusterValues values(Map<String, String> settings) {
    return values(Box.class, settings);
  }

  static ClusterValues values(Class<?> type, Map<String, String> settings) {
    var beans = new DefaultListableBeanFactory();
    CacheProperties properties =
        new Binder(new MapConfigurationPropertySource(settings))
            .bindOrCreate("trimaran.cache", CacheProperties.class);
    CachePolicy policy = CachePolicy.of(properties, beans, new StandardEnvironment());
    policy.types().declare("boxes", ResolvableType.forClass(type), "the test");
    return new ClusterValues("boxes", policy, beans);
  }

  @Test
  void omitsTheCopyOnlyForTheValuesThatJsonCannotHold() {
    ClusterValues values = values(Map.of());
    List<Object> cycle = new ArrayList<>();
    cycle.add(cycle);
    Object shared = new ArrayList<>(Collections.nCopies(1000, List.of("x".repeat(1000))));

    for (Object odd : List.of(1L, cycle, shared, new Endless(), new Unfinished())) {
      byte[] entry = values.encode(new Box(odd));
      assertThat(values.decode(entry)).isInstanceOf(Box.class);
      assertThatThrownBy(() -> JAVA_API.decode(entry)).hasMessageContaining("without a copy");
      assertThat(JAVA_API.decode(values.encode(new Box("tea")))).isEqualTo(new Box("tea"));
    }
  }

  @Test
  void callsAGetterOnceAndOnlyOnACopy() {
    ClusterValues values = values(Counting.class, Map.of());
    for (int puts = 1; puts <= 3; puts++) {
      var value = new Counting();
      values.encode(value);
      assertThat(value.calls).isZero();
      assertThat(Counting.totalCalls).isEqualTo(puts);
    }
  }

  @Test
  void doesNotReadTheJsonOfPlainDataBack() {
    var value = new Plain();
    value.id = 7;
    byte[] entry = values(Plain.class, Map.of()).encode(value);
    assertThat(Plain.constructions).isOne();
    assertThat(Codec.of(Plain.class).decode(entry).id).isEqualTo(7);
  }

  @Test
  void aPropertyTurnsTheCopyOff() {
    ClusterValues values = values(Map.of("trimaran.cache.json-copy", "false"));
    byte[] entry = values.encode(new Box("tea"));
    assertThat(values.decode(entry)).isEqualTo(new Box("tea"));
    assertThatThrownBy(() -> JAVA_API.decode(entry)).hasMessageContaining("json-copy");
  }
}
