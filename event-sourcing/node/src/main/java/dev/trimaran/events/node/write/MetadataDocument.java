package dev.trimaran.events.node.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.node.memory.WriteMemory;
import dev.trimaran.events.node.model.ReadMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A stream's metadata or the content of {@code $settings}, which are JSON documents that clients
 * write.
 *
 * <p>{@link MetadataRules} rejects malformed documents, but the log can contain some from an
 * earlier release or an import. Parsing therefore repairs a document: a malformed limit is removed,
 * and a malformed access control list (ACL) admits only administrators, because its author may have
 * meant to exclude any other user.
 */
public final class MetadataDocument {
  /** The field of a stream's metadata that contains its ACL. */
  public static final String ACL = "$acl";

  /** The field of {@code $settings} that contains the default ACL of ordinary streams. */
  public static final String USER_ACL = "$userStreamAcl";

  /** The field of {@code $settings} that contains the default ACL of system streams. */
  public static final String SYSTEM_ACL = "$systemStreamAcl";

  private static final List<String> PERMISSIONS = List.of("$r", "$w", "$d", "$mr", "$mw");

  /** The longest duration that KurrentDB can represent. */
  private static final long MAX_SECONDS = 922_337_203_685L;

  private static final JsonMapper JSON = JsonMapper.shared();

  private final ObjectNode repaired;
  private final List<String> errors = new ArrayList<>();

  /** Values whose meaning is clear, but which make KurrentDB ignore the whole document. */
  private final List<String> irregularities = new ArrayList<>();

  private MetadataDocument(byte[] document, List<String> aclFields) {
    if (parse(document) instanceof ObjectNode object) {
      repaired = object;
      aclFields.forEach(this::checkAcl);
    } else {
      repaired = JSON.createObjectNode();
      errors.add("the data must be a JSON object");
      aclFields.forEach(this::restrictToAdmins);
    }
  }

  /** Parses an event of a metadata stream. */
  public static MetadataDocument ofStream(byte[] data) {
    var document = new MetadataDocument(data, List.of(ACL));
    for (String field : List.of("$maxCount", "$tb")) {
      document.checkField(field, "a 64-bit integer", MetadataDocument::isLong);
    }
    for (String field : List.of("$maxAge", "$cacheControl")) {
      document.checkField(
          field, "a whole number of seconds up to " + MAX_SECONDS, MetadataDocument::isSeconds);
    }
    document.checkField("$tmp", "true or false", JsonNode::isBoolean);
    if (document.errors.isEmpty() && !document.limits().equals(MetadataJson.read(data))) {
      document.errors.add(
          "the data must be UTF-8 without a byte order mark, nested at most 64 levels deep");
    }
    return document;
  }

  /** Parses an event of {@code $settings}. */
  public static MetadataDocument ofSettings(byte[] data) {
    return new MetadataDocument(data, List.of(USER_ACL, SYSTEM_ACL));
  }

  /** Returns a well-formed ACL, or a missing node if the document does not have the field. */
  public JsonNode acl(String field) {
    return repaired.path(field);
  }

  /** Returns the repaired metadata with {@code $tb} (truncate before) set to the given revision. */
  static byte[] withTruncateBefore(byte[] data, long revision) {
    return with(ofStream(data).repaired, "$tb", revision, data.length);
  }

  /** Returns the repaired metadata with {@code $maxCount} set. */
  static byte[] withMaxCount(byte[] data, long count) {
    return with(ofStream(data).repaired, "$maxCount", count, data.length);
  }

  /** Returns a client's JSON object with another {@code $tb}, and without any repair. */
  static byte[] replaceTruncateBefore(byte[] object, long revision) {
    return with((ObjectNode) parse(object), "$tb", revision, object.length);
  }

  private static byte[] with(ObjectNode document, String field, long value, int bytes) {
    ReadMeter.reserve(4L * bytes); // the new text, its bytes, and the command
    return JSON.writeValueAsString(document.put(field, value)).getBytes(UTF_8);
  }

  /** Returns whether {@code $tb} marks a deletion, but a client has rounded it to a double. */
  static boolean hasRoundedDeletion(byte[] data) {
    JsonNode value = parse(data).path("$tb");
    return !isLong(value) && value.doubleValue(0) == (double) StreamMetadata.DELETED;
  }

  /** Returns whether metadata has fields besides {@code $tb}, and differs from its predecessor. */
  static boolean isEdit(byte[] data, byte[] previous) {
    return parse(data) instanceof ObjectNode object
        && object.size() > 1
        && !object.equals(parse(previous));
  }

  /**
   * Returns the reasons why a client may not write this document. An irregular value is a reason
   * only together with retention limits, which would erase events that KurrentDB keeps.
   */
  List<String> problems() {
    return !errors.isEmpty() || irregularities.isEmpty() || limits().equals(StreamMetadata.NONE)
        ? errors
        : irregularities;
  }

  StreamMetadata limits() {
    return new StreamMetadata(limit("$maxCount"), limit("$maxAge"), limit("$tb"));
  }

  private long limit(String field) {
    return Math.max(0, repaired.path(field).asLong(0));
  }

  private static JsonNode parse(byte[] document) {
    WriteMemory.reserveJsonTree(document);
    try {
      return document.length == 0 ? JSON.createObjectNode() : JSON.readTree(document);
    } catch (JacksonException e) {
      return MissingNode.getInstance();
    }
  }

  private void checkField(String field, String expected, Predicate<JsonNode> isValid) {
    removeNull(repaired, field);
    if (repaired.has(field) && !isValid.test(repaired.get(field))) {
      errors.add(field + " must be " + expected);
      repaired.remove(field);
    }
  }

  private void checkAcl(String field) {
    removeNull(repaired, field);
    JsonNode acl = repaired.path(field);
    if (acl instanceof ObjectNode object) {
      PERMISSIONS.forEach(permission -> removeNull(object, permission));
    }
    if (acl.isMissingNode() || isAcl(acl)) {
      return;
    }
    // KurrentDB's clients can write the name of a default ACL in place of an ACL.
    String name = field.equals(ACL) && acl.isString() ? acl.asString() : "";
    boolean namesDefault = name.equals(USER_ACL) || name.equals(SYSTEM_ACL);
    (namesDefault ? irregularities : errors)
        .add(
            field
                + " must be an object that maps any of "
                + String.join(", ", PERMISSIONS)
                + " to a name or an array of names");
    if (name.equals(USER_ACL)) {
      repaired.remove(field);
    } else {
      restrictToAdmins(field);
    }
  }

  private void removeNull(ObjectNode object, String field) {
    if (object.path(field).isNull()) {
      irregularities.add(field + " must be omitted instead of being null");
      object.remove(field);
    }
  }

  private void restrictToAdmins(String field) {
    ObjectNode acl = repaired.putObject(field);
    PERMISSIONS.forEach(permission -> acl.put(permission, "$admins"));
  }

  private static boolean isAcl(JsonNode acl) {
    return acl.isObject()
        && PERMISSIONS.containsAll(acl.propertyNames())
        && acl.valueStream().allMatch(MetadataDocument::isRoles);
  }

  private static boolean isRoles(JsonNode roles) {
    return roles.isArray() ? roles.valueStream().allMatch(JsonNode::isString) : roles.isString();
  }

  private static boolean isLong(JsonNode value) {
    return value.isIntegralNumber() && value.canConvertToLong();
  }

  private static boolean isSeconds(JsonNode value) {
    return isLong(value) && value.asLong() >= -MAX_SECONDS && value.asLong() <= MAX_SECONDS;
  }
}
