package dev.trimaran.base.reflect;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The first place at which a copy differs from its original.
 *
 * @param path the fields and elements that lead there, as in {@code Order.lines[2].price}
 */
public record Difference(String path, @Nullable Object written, @Nullable Object read) {

  Difference inside(String step) {
    return new Difference(step + path, written, read);
  }

  /** Describes the difference without the values, which can be secret or very large. */
  @Override
  public String toString() {
    if (written != null && read != null && written.getClass() == read.getClass()) {
      boolean isContainer = written instanceof Collection || written instanceof Map;
      return path
          + " would be read back with "
          + (isContainer ? "another content or order" : "another value");
    }
    return "%s is %s, but would be read back as %s".formatted(path, name(written), name(read));
  }

  private static String name(@Nullable Object value) {
    return value == null ? "null" : "a " + value.getClass().getTypeName();
  }
}
