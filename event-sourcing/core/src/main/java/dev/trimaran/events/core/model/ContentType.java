package dev.trimaran.events.core.model;

/** The format of an event's data, as its writer declared it. */
public enum ContentType {
  JSON("application/json"),
  BINARY("application/octet-stream");

  private final String text;

  ContentType(String text) {
    this.text = text;
  }

  /** Returns the MIME type that clients use. */
  public String text() {
    return text;
  }

  /** Returns {@link #JSON} for the JSON MIME type, and {@link #BINARY} for anything else. */
  public static ContentType of(String text) {
    return text.equals(JSON.text) ? JSON : BINARY;
  }
}
