/** The event sourcing toolkit with a client for Trimaran clusters. */
open module dev.trimaran.events.toolkit.remote {
  requires transitive dev.trimaran.events.client;
  requires transitive dev.trimaran.events.toolkit;

  exports dev.trimaran.events.toolkit.remote;
}
