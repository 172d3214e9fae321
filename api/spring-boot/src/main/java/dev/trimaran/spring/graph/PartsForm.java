package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An object whose fields are inaccessible, as the parts from which its public API rebuilds it. */
record PartsForm<T>(
    String name, Class<T> type, Function<T, Parts> split, Function<Parts, Object> join)
    implements Form {

  /** The values from which an object is constructed. */
  record Parts(List<@Nullable Object> all) {
    static Parts of(@Nullable Object... values) {
      return new Parts(Arrays.asList(values));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // A failed cast is a miss.
    <P> P get(int index) {
      return (P) requireNonNull(all.get(index));
    }
  }

  Parts partsOf(Object value) {
    return split.apply(type.cast(value));
  }

  @Override
  public Fidelity fidelity(Object value) {
    boolean isLong = value instanceof Number && Budget.ownSteps(value) > Fidelity.MAX_NUMBER_STEPS;
    boolean mayLoseComparator =
        (type == Set.class || type == Map.class) && Wrappers.hidesTarget(value);
    return isLong || mayLoseComparator ? Fidelity.PREFERS_SERIALIZATION : Fidelity.EXACT;
  }

  @Override
  public void write(Object value, GraphWriter out) {
    out.writeAll(partsOf(value).all, "");
    out.register(value);
  }

  @Override
  public Object read(GraphReader in) throws DecodeException {
    var parts = new Parts(in.readAll());
    if (JdkValues.isParsedInQuadraticTime(type)) {
      double length = parts.<String>get(0).length();
      in.budget.spend(length * length / 32);
    }
    return in.register(join.apply(parts));
  }
}
