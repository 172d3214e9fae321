package dev.trimaran.examples.shop;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;

interface Customers extends JpaRepository<Customer, String> {

  /** Returns 0 if the order has already earned its points. */
  @Modifying
  @NativeQuery("INSERT INTO rewarded_orders VALUES (:order) ON CONFLICT DO NOTHING")
  int markRewarded(String order);
}
