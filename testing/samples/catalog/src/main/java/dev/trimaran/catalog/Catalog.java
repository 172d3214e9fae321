package dev.trimaran.catalog;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;

/** Starts the application. */
@SpringBootApplication
@EnableCaching
public class Catalog {
  public static void main(String[] args) {
    SpringApplication.run(Catalog.class, args);
  }
}
