package dev.trimaran.examples.billing;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Election;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Starts an instance, which campaigns to be the leader. */
@SpringBootApplication
@EnableCaching
@EnableScheduling
public class Billing {
  private static final Logger LOG = LoggerFactory.getLogger(Billing.class);

  public static void main(String[] args) {
    SpringApplication.run(Billing.class, args);
  }

  @Bean
  Election.Candidate candidate(Trimaran trimaran, @Value("${server.port}") String port) {
    return trimaran
        .election("billing-leader")
        .campaign(
            port,
            leadership -> {
              LOG.info("this instance is the leader");
              new CountDownLatch(1).await(); // Interrupted when leadership ends
            });
  }
}
