package dev.trimaran.json;

/**
 * The ways to write a value, in the order in which they are tried. One reader reads them all. A
 * later form is used only for a value that the earlier forms would change, so adding a form changes
 * no JSON that was already correct.
 */
enum Form {
  /** Jackson's bean properties, without the Kotlin module. Only maps and caches use this form. */
  BEAN,

  /**
   * The bean properties, and each private field that has a constructor parameter or an accessor of
   * the same name. A state has all its fields that the application does not exclude.
   */
  PROPERTIES,

  /** All fields, even if they are empty. No getter is called unless it has an annotation. */
  FIELDS
}
