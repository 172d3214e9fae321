package dev.trimaran.events.core.model;

/** Names of streams that have a meaning for the store. */
public final class StreamNames {

  /** The whole log as a stream. Nobody can append to it. */
  public static final String ALL = "$all";

  private static final String METADATA = "$$";

  private StreamNames() {}

  /** Whether a stream belongs to the system; clients need rights for those. */
  public static boolean isSystem(String name) {
    return name.startsWith("$");
  }

  /**
   * Whether an event belongs to the system, by its stream or its type. No query matches such
   * events.
   */
  public static boolean isSystem(String stream, String type) {
    return isSystem(stream) || type.startsWith("$");
  }

  /** Whether a stream holds users and their password hashes, which only administrators may read. */
  public static boolean isOfUsers(String name) {
    return name.startsWith("$user-") || name.equals("$users");
  }

  /** Whether a stream holds the metadata of another one. */
  public static boolean isMetadata(String name) {
    return name.startsWith(METADATA);
  }

  /** The stream that holds the metadata of another. */
  public static String metadataOf(String name) {
    return METADATA + name;
  }

  /** The stream whose metadata a metadata stream holds. */
  public static String described(String metadataStream) {
    return metadataStream.substring(METADATA.length());
  }

  /** The category of a name: the part before the first {@code -}; empty when there is none. */
  public static String category(String name) {
    int dash = name.indexOf('-');
    return dash < 0 ? "" : name.substring(0, dash);
  }

  /**
   * Why clients cannot write to a stream of this name, delete it or expect a revision of it; empty
   * when they can. Only requests are checked: a node still applies a log that has such a name.
   */
  public static String refusal(String name) {
    if (name.isEmpty()) {
      return "the stream name must not be empty";
    }
    if (!isSystem(name)) {
      return "";
    }
    String why = "";
    if (name.equals(ALL)) {
      why = "it is a read-only view of the whole log; write to an individual stream";
    } else if (name.equals(METADATA) || name.startsWith(METADATA + METADATA)) {
      why =
          "a metadata stream has no metadata of its own; name the stream that the metadata"
              + " describes";
    } else if (IndexedName.parse(name) != null) {
      why = "it is a read-only view of other streams; write to one of those streams";
    }
    return why.isEmpty() ? "" : "cannot write to the stream \"" + name + "\": " + why;
  }
}
