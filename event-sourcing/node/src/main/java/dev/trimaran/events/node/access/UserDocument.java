package dev.trimaran.events.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts a user account to and from the JSON payload of an event. */
final class UserDocument {

  /** An account has about 1,000 tokens at most. A tree of any size could exhaust the heap. */
  private static final int MAX_TOKENS = 20_000;

  private static final int MAX_STRING_LENGTH = 1 << 20;

  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxTokenCount(MAX_TOKENS)
                      .maxStringLength(MAX_STRING_LENGTH)
                      .build())
              .build());

  private UserDocument() {}

  static byte[] write(User user) {
    ObjectNode object = JSON.createObjectNode();
    object.put("loginName", user.login());
    object.put("fullName", user.fullName());
    ArrayNode groups = object.putArray("groups");
    user.groups().forEach(groups::add);
    object.put("disabled", user.disabled());
    object.put("iterations", user.password().iterations());
    object.put("salt", user.password().salt());
    object.put("hash", user.password().hash());
    return JSON.writeValueAsString(object).getBytes(UTF_8);
  }

  /**
   * Parses a user account. Returns null if the document is not an account, which can happen if an
   * administrator writes to the user's stream directly.
   */
  static @Nullable User read(byte[] document, long updated) {
    try {
      JsonNode object =
          document.length <= MAX_STRING_LENGTH
              ? JSON.readTree(document)
              : withoutFullName(document);
      List<String> groups = new ArrayList<>();
      object.path("groups").forEach(group -> groups.add(group.asString()));
      int iterations = object.path("iterations").asInt(0);
      String login = object.path("loginName").asString("");
      if (login.isEmpty() || iterations <= 0) {
        return null;
      }
      return new User(
          login,
          object.path("fullName").asString(""),
          groups,
          object.path("disabled").asBoolean(false),
          new PasswordHash(
              iterations, object.path("salt").asString(""), object.path("hash").asString("")),
          updated);
    } catch (JacksonException e) {
      return null;
    }
  }

  /**
   * Releases before 0.6.0 stored a full name of any length. Its user must still be able to log in.
   */
  private static JsonNode withoutFullName(byte[] document) {
    ObjectNode object = JSON.createObjectNode();
    try (JsonParser parser = JSON.createParser(document)) {
      boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
      while (isObject && parser.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = parser.currentName();
        parser.nextToken();
        if (name.equals("fullName")) {
          parser.skipChildren();
        } else {
          object.set(name, parser.<JsonNode>readValueAsTree());
        }
      }
    }
    return object;
  }
}
