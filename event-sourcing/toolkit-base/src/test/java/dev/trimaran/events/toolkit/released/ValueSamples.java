package dev.trimaran.events.toolkit.released;

import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Values of records, plain Java classes and Kotlin classes, by name. */
final class ValueSamples {

  /** Changes once the samples exist, so that an initializer that runs again gives another time. */
  private static Instant now = Instant.parse("2026-01-01T00:00:00Z");

  static final Map<String, Object> ALL = create();

  private ValueSamples() {}

  record Priced(String item, BigDecimal price, Set<String> labels) {}

  record Batch(List<Shipped> events) {}

  abstract static class DomainEvent {
    private final Instant occurredAt = now;

    public Instant getOccurredAt() {
      return occurredAt;
    }
  }

  /** As Lombok's {@code @Value} generates it. */
  static final class Shipped extends DomainEvent {
    private final String order;

    public Shipped(String order) {
      this.order = order;
    }

    public String getOrder() {
      return order;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Shipped shipped && shipped.order.equals(order);
    }

    @Override
    public int hashCode() {
      return order.hashCode();
    }
  }

  static final class Flagged {
    private final boolean isUrgent;

    public Flagged(boolean isUrgent) {
      this.isUrgent = isUrgent;
    }

    public boolean isUrgent() {
      return isUrgent;
    }
  }

  static final class Bean {
    public int limit = 3;
    private boolean isOn = true;
    private Set<String> zones = Set.of();

    public boolean isOn() {
      return isOn;
    }

    public void setOn(boolean on) {
      isOn = on;
    }

    public Set<String> getZones() {
      return zones;
    }
  }

  /** Has no constructor that Jackson can choose, and no getters. */
  static final class Balance {
    private final String owner;
    private final long cents;

    private Balance(String owner) {
      this(owner, 0);
    }

    private Balance(String owner, long cents) {
      this.owner = owner;
      this.cents = cents;
    }

    String owner() {
      return owner;
    }

    long cents() {
      return cents;
    }
  }

  static final class Counter {
    private int count;

    int count() {
      return count;
    }
  }

  static final class Nobody {
    static final Nobody INSTANCE = new Nobody();

    private Nobody() {}
  }

  private static Map<String, Object> create() {
    var bean = new Bean();
    bean.limit = 0;
    bean.setOn(false);
    bean.zones = new LinkedHashSet<>(List.of("z", "y", "a"));
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("record", new Priced("tea", new BigDecimal("1.50"), bean.zones));
    all.put("recordOfClasses", new Batch(List.of(new Shipped("7"))));
    all.put("javaInherited", new Shipped("7"));
    all.put("javaFlag", new Flagged(true));
    all.put("javaBean", bean);
    all.put("javaImmutable", new Balance(new Balance("ada").owner(), 171));
    var counter = new Counter();
    counter.count = 171;
    all.put("javaPrivate", counter);
    all.put("javaSingleton", Nobody.INSTANCE);
    kotlin().forEach((name, value) -> all.put("kotlin_" + name, value));
    now = Instant.parse("2026-02-02T00:00:00Z");
    return all;
  }

  private static Map<?, ?> kotlin() {
    var loader =
        new URLClassLoader(
            new URL[] {ValueSamples.class.getResource("/kotlin/samples.jar")},
            ValueSamples.class.getClassLoader());
    try {
      return (Map<?, ?>) loader.loadClass("samples.SamplesKt").getField("all").get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
