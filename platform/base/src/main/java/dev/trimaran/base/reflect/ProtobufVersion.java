package dev.trimaran.base.reflect;

/** Explains a protobuf runtime that cannot link the generated messages. */
public final class ProtobufVersion {

  private ProtobufVersion() {}

  /** Throws an exception that names the supported versions, unless the runtime is one of them. */
  public static void check() {
    try {
      // Shading and native images recognize constant class names.
      Class.forName("com.google.protobuf.MapFieldReflectionAccessor"); // Missing before 3.25.
      Class.forName("com.google.protobuf.GeneratedMessageV3$Builder"); // Missing in 4.26 to 4.27.3.
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          "Trimaran needs com.google.protobuf:protobuf-java 3.25.x, or 4.27.4 or later, but the"
              + " application has another version; select a supported version with protobuf-bom",
          e);
    }
  }
}
