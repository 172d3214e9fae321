package dev.trimaran.json;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.SerializableString;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.sym.PropertyNameMatcher;
import tools.jackson.core.util.JsonParserDelegate;

/** Records which properties one JSON object has, while Jackson reads the object. */
final class NameRecorder extends JsonParserDelegate {

  /** Stands for the value of a property that is an object or an array. */
  static final String STRUCTURE = "{}";

  private final ObjectLayout layout;
  private final TokenStreamContext object;
  private final boolean[] isPresent;
  private int presentCount;

  /** The properties that are not fields of the class, with their values as text. */
  private Map<String, @Nullable String> others = Map.of();

  /** The name of the other property whose value comes next. */
  private @Nullable String pending;

  /** Starts at the object's opening brace or at one of its names. */
  NameRecorder(JsonParser parser, ObjectLayout layout) {
    // The recorder of an enclosing object need not see this object's tokens.
    super(parser instanceof NameRecorder enclosing ? enclosing.delegate : parser);
    this.layout = layout;
    this.object = parser.streamReadContext();
    this.isPresent = new boolean[layout.fields.size()];
    if (parser.hasToken(JsonToken.PROPERTY_NAME)) {
      recordName();
    }
  }

  boolean has(int field) {
    return isPresent[field];
  }

  boolean hasAllFields() {
    return presentCount == isPresent.length;
  }

  /** Returns whether all of the object's properties have been read. */
  boolean isAtEnd() {
    return delegate.hasToken(JsonToken.END_OBJECT)
        && delegate.streamReadContext() == object.getParent();
  }

  Map<String, @Nullable String> others() {
    return others;
  }

  private void recordName() {
    if (delegate.streamReadContext() != object) {
      return;
    }
    String name = delegate.currentName();
    int index = layout.indexOf(name, presentCount);
    if (index < 0) {
      pending = name;
    } else if (!isPresent[index]) {
      isPresent[index] = true;
      presentCount++;
    }
  }

  private void recordValue(String name, JsonToken token) {
    if (others.isEmpty()) {
      others = new LinkedHashMap<>();
    }
    String text = token.isScalarValue() ? delegate.getString() : STRUCTURE;
    others.put(name, token == JsonToken.VALUE_NULL ? null : text);
    pending = null;
  }

  @Override
  public JsonToken nextToken() {
    JsonToken token = delegate.nextToken();
    if (token == JsonToken.PROPERTY_NAME) {
      recordName();
    } else if (pending != null) {
      recordValue(pending, token);
    }
    return token;
  }

  @Override
  public int nextNameMatch(PropertyNameMatcher matcher) {
    int match = delegate.nextNameMatch(matcher);
    if (delegate.hasToken(JsonToken.PROPERTY_NAME)) {
      recordName();
    }
    return match;
  }

  @Override
  public @Nullable String nextName() {
    return nextToken() == JsonToken.PROPERTY_NAME ? currentName() : null;
  }

  @Override
  public boolean nextName(SerializableString expected) {
    return expected.getValue().equals(nextName());
  }

  @Override
  public JsonToken nextValue() {
    JsonToken token = nextToken();
    return token == JsonToken.PROPERTY_NAME ? nextToken() : token;
  }
}
