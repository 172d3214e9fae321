package dev.trimaran.examples.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

/** A row of the read model. Only the projection changes it. */
@Entity
@Immutable
@Table(name = "orders")
class OrderSummary {
  @Id public String id = "";
  public String customer = "";
  public long cents;
  public String status = "";
}
