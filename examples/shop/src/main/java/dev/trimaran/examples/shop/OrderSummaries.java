package dev.trimaran.examples.shop;

import java.util.List;
import org.springframework.data.repository.Repository;

interface OrderSummaries extends Repository<OrderSummary, String> {
  List<OrderSummary> findByCustomerOrderById(String customer);
}
