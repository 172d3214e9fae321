package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.spring.graph.GraphCodec;
import java.io.Serializable;
import java.util.HashSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

class LocalValuesTest {
  private final LocalValues values =
      new LocalValues(
          new ValueCodec(getClass().getClassLoader()),
          new GraphCodec(new StaticListableBeanFactory()));

  /** Serialization reads the friends before the name. */
  static final class Person implements Serializable {
    private static final long serialVersionUID = 1;
    static final Person NOBODY = new Person("");

    final HashSet<Person> friends = new HashSet<>();
    final String name;

    Person(String name) {
      this.name = name;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Person person && Objects.equals(name, person.name);
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(name);
    }
  }

  @Test
  void aSerializableConstantKeepsItsIdentity() {
    assertThat(values.decode(values.encode(Person.NOBODY))).isSameAs(Person.NOBODY);
  }

  @Test
  void aSetInACycleFindsItsElements() {
    var ada = new Person("Ada");
    ada.friends.add(ada);
    var copy = (Person) values.decode(values.encode(ada));
    assertThat(copy.friends.contains(ada)).isTrue();
  }
}
