package dev.trimaran.apichaos.values;

/** The rules for reading a stored form. A report names the last one that applies to a value. */
enum Rule {
  SAME_FIELDS("the fields are the same"),
  UNKNOWN_FIELD("an unknown field is ignored"),
  MISSING_FIELD("a missing field is empty"),
  DEFAULT("a missing field has its default"),
  DROPPED_FIELD("a dropped field is ignored"),
  ALIAS("an alias finds a renamed field"),
  CONVERSION("another type holds the exact value"),

  REQUIRED_FIELD("a missing field that cannot be null is an error"),
  USED_FIELD("an unknown field that is in use is an error"),
  UNKNOWN_NAME("an unknown constant or subtype is an error"),
  NULL("null for a primitive is an error"),
  LOST_ELEMENTS("losing elements is an error"),
  INEXACT("a value that its new type cannot hold is an error"),
  OTHER_TYPE("another kind of value is an error"),
  RENAME("a missing and an unknown field are an error");

  final String description;

  Rule(String description) {
    this.description = description;
  }

  boolean isError() {
    return compareTo(REQUIRED_FIELD) >= 0;
  }

  /** Returns whether the error follows from the classes, and not only from one value. */
  boolean affectsAllValues() {
    return this == OTHER_TYPE || this == RENAME;
  }
}
