package dev.trimaran.server.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the requests in an HTTP body by the rules of etcd 3.4's gateway. Unknown fields and null
 * values are ignored, and a known field with an invalid value is an error. This class also accepts
 * a few unambiguous forms that etcd 3.4 rejects: URL-safe or unpadded base64, integers written as
 * {@code 60.0}, and booleans in quotes.
 *
 * <p>Protobuf's {@code JsonFormat} cannot implement these rules. If it is configured to ignore
 * unknown fields, it also ignores unknown enum names, so a misspelled comparison would silently
 * become the default comparison. {@code JsonFormat} also accepts malformed JSON, and rejects the
 * line breaks that many base64 encoders write.
 */
final class JsonRequests implements AutoCloseable {

  /**
   * The maximum nesting depth of a request. Protobuf's parser has the same limit, so a deeper
   * request could not be read back from the Raft log.
   */
  static final int MAX_DEPTH = 100;

  /** The heap of one parsed message without its values, and of a small reply to it. */
  private static final int MESSAGE_BYTES = 256;

  /** By default, Jackson retains thousands of field names from earlier requests, however long. */
  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]{0,19})(\\.[0-9]{1,20})?([eE]\\+?[0-9]{1,2})?");

  private final JsonParser parser;
  private final Message prototype;

  JsonRequests(byte[] body, Message prototype) {
    this.parser =
        JSON.createParser(
            new InputStreamReader(new ByteArrayInputStream(body), StandardCharsets.UTF_8));
    this.prototype = prototype;
  }

  /**
   * Upper estimates of the heap that a body needs.
   *
   * @param parsingBytes the parser's buffers and the JSON tree, which can have 100 times the size
   *     of the body
   * @param messageBytes the resulting requests
   */
  record Cost(long parsingBytes, long messageBytes) {

    static Cost of(byte[] body) {
      long parsing = 0;
      long messages = 0;
      for (byte character : body) {
        // Each node of the tree follows a punctuation mark. Text is copied, partly as UTF-16.
        parsing +=
            switch (character) {
              case '{', '[', ':' -> 160;
              case ',', '"', '.' -> 48;
              default -> 4;
            };
        messages += character == '{' ? MESSAGE_BYTES : 1;
      }
      return new Cost(parsing, messages);
    }
  }

  /**
   * Returns the next request, or null at the end of the body.
   *
   * @throws StatusException with INVALID_ARGUMENT if the request is malformed
   */
  @Nullable Message next() throws StatusException {
    JsonNode json;
    try {
      if (parser.nextToken() == null) {
        return null;
      }
      json = JSON.readTree(parser);
    } catch (JacksonException e) {
      throw invalid("the request is not valid JSON: " + e.getOriginalMessage());
    }
    return json.isNull() ? prototype : message(json, prototype.newBuilderForType(), 0);
  }

  private static Message message(JsonNode json, Message.Builder message, int depth)
      throws StatusException {
    String type = message.getDescriptorForType().getFullName();
    if (!json.isObject()) {
      throw invalid(type + " must be a JSON object");
    }
    if (depth > MAX_DEPTH) {
      throw invalid("the request is nested more than " + MAX_DEPTH + " messages deep");
    }
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      JsonNode value =
          json.path(json.has(field.getJsonName()) ? field.getJsonName() : field.getName());
      if (!value.isMissingNode() && !value.isNull()) {
        set(message, field, value, depth);
      }
    }
    return message.build();
  }

  private static void set(Message.Builder message, FieldDescriptor field, JsonNode json, int depth)
      throws StatusException {
    OneofDescriptor oneof = field.getContainingOneof();
    // Reject a second field of the same oneof. etcd would pick one of the fields at random.
    if (oneof != null && message.hasOneof(oneof)) {
      String other = message.getOneofFieldDescriptor(oneof).getName();
      throw expected(field, "omitted when \"" + other + "\" is given");
    }
    if (!field.isRepeated()) {
      message.setField(field, value(message, field, json, depth));
      return;
    }
    if (!json.isArray()) {
      throw expected(field, "an array");
    }
    for (JsonNode element : json) {
      message.addRepeatedField(field, value(message, field, element, depth));
    }
  }

  private static Object value(
      Message.Builder parent, FieldDescriptor field, JsonNode json, int depth)
      throws StatusException {
    return switch (field.getJavaType()) {
      case MESSAGE -> message(json, parent.newBuilderForField(field), depth + 1);
      case BYTE_STRING -> json.isArray() ? byteArray(field, json) : base64(field, json);
      case ENUM -> enumValue(field, json);
      case LONG -> int64(field, json);
      case BOOLEAN -> {
        String text = json.isBoolean() || json.isString() ? json.asString() : "";
        if (!text.equals("true") && !text.equals("false")) {
          throw expected(field, "true or false");
        }
        yield text.equals("true");
      }
      case STRING -> {
        if (!json.isString()) {
          throw expected(field, "a string");
        }
        yield json.stringValue();
      }
      case INT, FLOAT, DOUBLE ->
          throw new IllegalStateException("unexpected field type in an etcd request: " + field);
    };
  }

  private static long int64(FieldDescriptor field, JsonNode json) throws StatusException {
    boolean unsigned = field.getType() == FieldDescriptor.Type.UINT64;
    String digits = json.isString() || json.isNumber() ? json.asString().strip() : "";
    if (NUMBER.matcher(digits).matches()
        && new BigDecimal(digits).stripTrailingZeros().scale() <= 0) {
      BigInteger number = new BigDecimal(digits).toBigIntegerExact();
      if (unsigned ? number.signum() >= 0 && number.bitLength() <= 64 : number.bitLength() < 64) {
        return number.longValue();
      }
    }
    throw expected(field, (unsigned ? "an unsigned" : "a") + " 64-bit integer");
  }

  /**
   * Parses an enum value. An unknown number is accepted and passed to the service, just as it would
   * be in a gRPC request.
   */
  private static EnumValueDescriptor enumValue(FieldDescriptor field, JsonNode json)
      throws StatusException {
    EnumDescriptor type = field.getEnumType();
    if (json.isInt()) {
      return type.findValueByNumberCreatingIfUnknown(json.intValue());
    }
    EnumValueDescriptor value = json.isString() ? type.findValueByName(json.stringValue()) : null;
    if (value == null) {
      throw invalid(
          "unknown value %s for enum %s; use one of %s"
              .formatted(
                  json,
                  type.getFullName(),
                  type.getValues().stream().map(EnumValueDescriptor::getName).toList()));
    }
    return value;
  }

  private static ByteString base64(FieldDescriptor field, JsonNode json) throws StatusException {
    if (!json.isString()) {
      throw expected(field, "a string in base64");
    }
    String text = json.stringValue().replace("\n", "").replace("\r", "");
    try {
      return UnsafeByteOperations.unsafeWrap(
          Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/')));
    } catch (IllegalArgumentException e) {
      throw invalid(
          "illegal base64 data in field \"%s\": %s; keys and values must be encoded in base64"
              .formatted(field.getName(), e.getMessage()));
    }
  }

  /** Parses bytes given as an array of numbers, which Go's JSON library also accepts. */
  private static ByteString byteArray(FieldDescriptor field, JsonNode json) throws StatusException {
    byte[] bytes = new byte[json.size()];
    for (int i = 0; i < bytes.length; i++) {
      JsonNode element = json.get(i);
      if (!element.isInt() || element.intValue() < 0 || element.intValue() > 255) {
        throw expected(field, "a string in base64");
      }
      bytes[i] = (byte) element.intValue();
    }
    return ByteString.copyFrom(bytes);
  }

  private static StatusException expected(FieldDescriptor field, String form) {
    return invalid(
        "field \"%s\" of %s must be %s"
            .formatted(field.getName(), field.getContainingType().getFullName(), form));
  }

  private static StatusException invalid(String reason) {
    return Status.INVALID_ARGUMENT.withDescription(reason).asException();
  }

  @Override
  public void close() {
    parser.close();
  }
}
