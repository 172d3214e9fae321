package dev.trimaran.shop;

import java.util.Optional;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/** Reads products from an ordinary table, through the cache. */
@Service
class Catalog {

  record Product(String name, int cents) {}

  private final JdbcClient database;

  Catalog(JdbcClient database) {
    this.database = database;
  }

  @Cacheable("products")
  public Optional<Product> find(String name) {
    return database
        .sql("SELECT name, cents FROM products WHERE name = ?")
        .param(name)
        .query(Product.class)
        .optional();
  }
}
