package dev.trimaran.examples.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;

/**
 * An ordinary entity. The email address stays in its table. The event {@code Moved} has personal
 * data too, so it names its subject.
 */
@Entity
@Table(name = "customers")
class Customer {

  record Registered(String customer) {}

  record Moved(String customer, String address) {}

  @Id public String id = "";
  public String email = "";
  public long points;
  @Version @Nullable Long version;
}
