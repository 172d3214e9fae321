package dev.trimaran.examples.catalog;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import java.time.Duration;

/** Loads a product once, serves it from the cache, and loads it again after an invalidation. */
public final class Catalog {

  record Product(String name, long cents) {}

  private static final Duration TTL = Duration.ofMinutes(30);

  private Catalog() {}

  public static void main(String[] args) {
    try (var member = EmbeddedMember.start()) {
      run(member.client());
    }
  }

  private static void run(Trimaran trimaran) {
    var products = trimaran.cache("products", String.class, Product.class);

    System.out.println("first read: " + products.getOrLoad("tea", TTL, Catalog::load));
    System.out.println("second read: " + products.getOrLoad("tea", TTL, Catalog::load));

    products.remove("tea");
    System.out.println("after removal: " + products.getOrLoad("tea", TTL, Catalog::load));
  }

  private static Product load(String name) {
    System.out.println("loading " + name + " from the database");
    return new Product(name, 490);
  }
}
