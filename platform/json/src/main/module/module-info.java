/** Stores an application's values as JSON, for the toolkit and the client. */
open module dev.trimaran.json {
  requires transitive dev.trimaran.base;
  requires transitive tools.jackson.databind;

  exports dev.trimaran.json;
}
