package dev.trimaran.examples.billing;

import org.springframework.beans.factory.annotation.Value;
import dev.trimaran.client.Trimaran;
import org.springframework.boot.SpringApplication;
import org.springframework.context.annotation.Bean;
import org.slf4j.LoggerFactory;
import org.slf4j.Logger;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import java.util.concurrent.CountDownLatch;
import dev.trimaran.client.api.Election;
import org.springframework.cache.annotation.EnableCaching;

/** Starts an instance, which campaigns to be the leader. */
@SpringBootApplication @EnableCaching @EnableScheduling
public class Billing {
private static final Logger LOG = LoggerFactory.getLogger(Billing.class);

public static void main(String[] args) { SpringApplication.run(Billing.class, args); }

@Bean Election.Candidate candidate(Trimaran trimaran, @Value("${server.port}") String port) {
 return trimaran.election("billing-leader").campaign(port, leadership -> {
  LOG.info("this instance is the leader");
  new CountDownLatch(1).await(); // Interrupted when leadership ends
 });
}
}
