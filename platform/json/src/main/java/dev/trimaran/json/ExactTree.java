package dev.trimaran.json;

import java.math.BigDecimal;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses JSON into a tree without losing precision. Jackson's default trees convert all fractional
 * numbers to doubles.
 *
 * @param <T> the node type
 */
public final class ExactTree<T extends JsonNode> extends StdDeserializer<T> {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final Class<T> nodeType;

  ExactTree(Class<T> nodeType) {
    super(nodeType);
    this.nodeType = nodeType;
  }

  /** Parses a document that contains one JSON value. */
  public static JsonNode parse(JsonMapper mapper, byte[] json) {
    try (JsonParser parser = mapper.createParser(json)) {
      return parser.nextToken() == null ? NODES.missingNode() : node(parser);
    }
  }

  @Override
  public T deserialize(JsonParser parser, DeserializationContext context) {
    JsonNode node = node(parser);
    return nodeType.isInstance(node)
        ? nodeType.cast(node)
        : context.reportInputMismatch(
            nodeType, "%s is not of type %s", node, nodeType.getSimpleName());
  }

  @Override
  public Object getNullValue(DeserializationContext context) {
    return nodeType == JsonNode.class ? NullNode.getInstance() : super.getNullValue(context);
  }

  private static JsonNode node(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> array(parser);
      case VALUE_STRING -> NODES.stringNode(parser.getString());
      case VALUE_NUMBER_INT ->
          switch (parser.getNumberType()) {
            case INT -> NODES.numberNode(parser.getIntValue());
            case LONG -> NODES.numberNode(parser.getLongValue());
            case BIG_INTEGER, FLOAT, DOUBLE, BIG_DECIMAL ->
                NODES.numberNode(parser.getBigIntegerValue());
          };
      case VALUE_NUMBER_FLOAT -> fraction(parser.getString());
      case VALUE_TRUE -> NODES.booleanNode(true);
      case VALUE_FALSE -> NODES.booleanNode(false);
      case VALUE_EMBEDDED_OBJECT -> NODES.pojoNode(parser.getEmbeddedObject());
      case VALUE_NULL, END_OBJECT, END_ARRAY, PROPERTY_NAME, NOT_AVAILABLE -> NODES.nullNode();
    };
  }

  /**
   * Parses a fractional number. The result is a double if no precision is lost, and a BigDecimal
   * otherwise. BigDecimal is not used for all numbers because it cannot represent negative zero.
   */
  private static JsonNode fraction(String text) {
    double value = Double.parseDouble(text);
    return Double.toString(value).equals(text)
        ? NODES.numberNode(value)
        : NODES.numberNode(new BigDecimal(text));
  }

  private static ArrayNode array(JsonParser parser) {
    ArrayNode array = NODES.arrayNode();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      array.add(node(parser));
    }
    return array;
  }

  private static ObjectNode object(JsonParser parser) {
    ObjectNode object = NODES.objectNode();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      boolean second = name.equals(PlainTypes.KIND_FIELD) && object.has(name);
      object.set(second ? PlainTypes.KIND_COMPONENT_FIELD : name, node(parser));
    }
    return object;
  }
}
