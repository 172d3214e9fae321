package dev.trimaran.testcluster.model;

import java.util.Map;

/** A source of the properties with which an application connects to a test cluster. */
public interface ConnectionProperties {

  /** Returns the addresses as Spring Boot properties. Spring tests receive them automatically. */
  Map<String, String> properties();
}
