package dev.trimaran.examples.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;

/** An ordinary entity. Personal data stays in its table, and events have only the customer's ID. */
@Entity
@Table(name = "customers")
class Customer {

  record Registered(String customer) {}

  @Id public String id = "";
  public String email = "";
  public long points;
  @Version @Nullable Long version;
}
