package dev.trimaran.operations.demo;

import dev.trimaran.operations.text.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A purchase in the demo's shop. It is derived from its number, so the three systems agree on it,
 * and a check can compute the value that it must read back. Prices are in whole euros.
 */
record Purchase(int number, String customer, String city, Product product, int quantity) {

  record Product(String sku, String name, int price) {}

  private static final List<String> CUSTOMERS =
      List.of("amara", "bruno", "chen", "dagny", "elif", "farid", "grace", "hiro");
  private static final List<String> CITIES =
      List.of("Lagos", "Porto", "Qingdao", "Bergen", "Izmir", "Tangier", "Cork", "Kobe");
  private static final List<Product> PRODUCTS =
      List.of(
          new Product("life-jacket", "Life jacket", 89),
          new Product("dry-bag", "Dry bag", 24),
          new Product("mooring-line", "Mooring line", 32),
          new Product("deck-shoes", "Deck shoes", 75),
          new Product("compass", "Compass", 58),
          new Product("fender", "Fender", 19),
          new Product("bilge-pump", "Bilge pump", 46),
          new Product("anchor", "Anchor", 140));

  static Purchase of(int number) {
    var random = new SplittableRandom(number);
    int customer = random.nextInt(CUSTOMERS.size());
    // The smaller of two draws makes the first products the most popular.
    int product = Math.min(random.nextInt(PRODUCTS.size()), random.nextInt(PRODUCTS.size()));
    return new Purchase(
        number,
        CUSTOMERS.get(customer) + "@example.com",
        CITIES.get(customer),
        PRODUCTS.get(product),
        random.nextInt(1, 4));
  }

  String order() {
    return "order-" + number;
  }

  int total() {
    return quantity * product.price();
  }

  String paymentMethod() {
    return number % 4 == 0 ? "transfer" : "card";
  }

  /** Returns a JSON object with the given names and values, which alternate, in that order. */
  static String json(Object... fields) {
    Map<Object, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      object.put(fields[i], fields[i + 1]);
    }
    return Json.write(object);
  }
}
