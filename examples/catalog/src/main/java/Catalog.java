import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;

record Product(String name, long cents) {}

static final Duration TTL = Duration.ofMinutes(30);

/** Loads a product once, serves it from the cache, and loads it again after an invalidation. */
void main() {
  try (var member = EmbeddedMember.start()) {
    run(member.client());
  }
}

void run(Trimaran trimaran) {
  var products = trimaran.cache("products", String.class, Product.class);

  IO.println("first read: " + products.getOrLoad("tea", TTL, this::load));
  IO.println("second read: " + products.getOrLoad("tea", TTL, this::load));

  products.remove("tea");
  IO.println("after removal: " + products.getOrLoad("tea", TTL, this::load));
}

Product load(String name) {
  IO.println("loading " + name + " from the database");
  return new Product(name, 490);
}
