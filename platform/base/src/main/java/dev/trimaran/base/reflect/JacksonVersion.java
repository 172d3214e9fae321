package dev.trimaran.base.reflect;

/**
 * Explains a mismatch between Jackson's jars. Jackson 2 and 3 share {@code jackson-annotations}, so
 * an application that selects a version of Jackson 2 can make it too old for Jackson 3.
 */
public final class JacksonVersion {
  /** Jackson 3.N needs version 2.(20 + N) of the annotations. */
  private static final int ANNOTATIONS_OF_3_0 = 20;

  private JacksonVersion() {}

  /**
   * Throws an error that names the required version, if Jackson cannot load its annotations.
   *
   * @param introspector Jackson's class that refers to all annotations
   * @param minor the minor version of {@code jackson-databind}
   */
  public static void check(Class<?> introspector, int minor) {
    try {
      Class.forName(introspector.getName(), true, introspector.getClassLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      throw new LinkageError(
          ("Jackson 3.%s needs com.fasterxml.jackson.core:jackson-annotations 2.%s or later, but the"
                  + " application has an older version; raise that version")
              .formatted(minor, ANNOTATIONS_OF_3_0 + minor),
          e);
    }
  }
}
