/** Test fixtures for event-sourced applications. */
open module dev.trimaran.events.testkit {
  requires transitive dev.trimaran.events.toolkit;
  requires transitive org.assertj.core;
  requires transitive org.junit.jupiter.api;

  exports dev.trimaran.events.testkit;
  exports dev.trimaran.events.testkit.contract;
}
