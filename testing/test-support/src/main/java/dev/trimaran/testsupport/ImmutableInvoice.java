package dev.trimaran.testsupport;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A class as Lombok's {@code @Value} generates it. Its fields are not in alphabetical order, so
 * their order in JSON depends on {@link ParameterNames}. Released data contains its values, so it
 * must not change.
 */
public final class ImmutableInvoice {
  private final String number;
  private final long cents;
  private final List<String> items;

  public ImmutableInvoice(String number, long cents, List<String> items) {
    this.number = number;
    this.cents = cents;
    this.items = items;
  }

  public String getNumber() {
    return number;
  }

  public long getCents() {
    return cents;
  }

  public List<String> getItems() {
    return items;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ImmutableInvoice that
        && Objects.equals(number, that.number)
        && cents == that.cents
        && Objects.equals(items, that.items);
  }

  @Override
  public int hashCode() {
    return Objects.hash(number, cents, items);
  }
}
