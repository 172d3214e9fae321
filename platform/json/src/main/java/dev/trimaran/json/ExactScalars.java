package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.trimaran.base.reflect.ClassFields;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.deser.jdk.JDKKeyDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.ext.jdk8.OptionalDoubleDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Rejects the conversions of Jackson that change a value, such as 2.75 to 2, or a number to a time.
 * A token of the usual kind is read directly. Any other token is accepted if the result is the same
 * number, or if the mapper would write the result in that way.
 */
final class ExactScalars extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1;

  private enum Kind {
    /** Jackson rejects an integer that is too large for these types. */
    INTEGER,
    DECIMAL,
    OTHER_NUMBER,
    BOOLEAN,
    TIME,
    TEXT
  }

  private static final Set<Class<?>> INTEGERS =
      Set.of(Short.class, Integer.class, Long.class, BigInteger.class);

  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d{1,9})?");

  /** An instant that a {@code Date} can hold. */
  private static final Pattern MILLISECONDS =
      Pattern.compile("[^T]+T[\\d:]+(\\.\\d{1,3}0*)?(Z|[+-][\\d:]+)");

  /** A double holds any number with this many digits. */
  private static final int DOUBLE_DIGITS = 15;

  private static final String JACKSONS_DATE = "1970-01-01T00:00:00.000Z";

  private final transient Mappers mappers;

  ExactScalars(Mappers mappers) {
    this.mappers = mappers;
  }

  /** Returns the module. Jackson passes its readers of optional numbers to no modifier. */
  @SuppressWarnings({"unchecked", "rawtypes"}) // A delegating reader has the type of its delegate.
  SimpleModule asModule() {
    var module = new SimpleModule("exact scalars").setDeserializerModifier(this);
    for (ValueDeserializer<?> reader :
        List.of(
            new OptionalIntDeserializer(),
            new OptionalLongDeserializer(),
            new OptionalDoubleDeserializer())) {
      module.addDeserializer(
          (Class) reader.handledType(), new Exact(reader, reader.handledType(), Kind.OTHER_NUMBER));
    }
    return module;
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
    Class<?> type = ClassFields.boxed(bean.getBeanClass());
    ValueDeserializer<?> own = CheckedObjects.innermost(reader);
    Kind kind = ClassFields.isJdk(type) && isJacksons(own) ? kindOf(type) : null;
    return kind == null ? reader : new Exact(reader, type, kind);
  }

  @Override
  public ValueDeserializer<?> modifyEnumDeserializer(
      DeserializationConfig config,
      JavaType type,
      BeanDescription.Supplier bean,
      ValueDeserializer<?> reader) {
    return reader instanceof EnumDeserializer
        ? new Exact(reader, type.getRawClass(), Kind.TEXT)
        : reader;
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer reader) {
    if (!(reader instanceof JDKKeyDeserializer) || !type.isTypeOrSubTypeOf(Number.class)) {
      return reader;
    }
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String text, DeserializationContext context) {
        Object key = reader.deserializeKey(text, context);
        if (!isSameNumber(text, key)) {
          throw inexact(context.getParser(), "key", type.getRawClass(), "");
        }
        return key;
      }
    };
  }

  /** The application's own readers decide for themselves. */
  static boolean isJacksons(ValueDeserializer<?> reader) {
    return reader.getClass().getName().startsWith("tools.jackson.databind.");
  }

  private static @Nullable Kind kindOf(Class<?> type) {
    if (INTEGERS.contains(type)) {
      return Kind.INTEGER;
    } else if (type == BigDecimal.class) {
      return Kind.DECIMAL;
    } else if (Number.class.isAssignableFrom(type)) {
      return Kind.OTHER_NUMBER;
    } else if (type == Boolean.class) {
      return Kind.BOOLEAN;
    } else if (TemporalAccessor.class.isAssignableFrom(type)
        || TemporalAmount.class.isAssignableFrom(type)
        || Date.class.isAssignableFrom(type)
        || Calendar.class.isAssignableFrom(type)) {
      return type == ZoneOffset.class ? null : Kind.TIME;
    }
    return type == Character.class || type == UUID.class ? Kind.TEXT : null;
  }

  /** A floating-point number is the same if it agrees in all the digits that the text has. */
  private static boolean isSameNumber(String text, @Nullable Object value) {
    Object number =
        switch (value) {
          case OptionalInt optional when optional.isPresent() -> optional.getAsInt();
          case OptionalLong optional when optional.isPresent() -> optional.getAsLong();
          case OptionalDouble optional when optional.isPresent() -> optional.getAsDouble();
          case null, default -> value;
        };
    String own = String.valueOf(number);
    if (!(number instanceof Number result) || own.equals(text)) {
      return number instanceof Number;
    } else if (!NUMBER.matcher(text).matches() || !NUMBER.matcher(own).matches()) {
      return false;
    }
    var stored = new BigDecimal(text);
    if (number instanceof Double || number instanceof Float) {
      var digits = new MathContext(stored.precision());
      if (new BigDecimal(result.doubleValue()).round(digits).compareTo(stored) == 0) {
        return true;
      }
    }
    return new BigDecimal(own).compareTo(stored) == 0;
  }

  private static MismatchedInputException inexact(
      JsonParser parser, String stored, Class<?> type, String otherWay) {
    return MismatchedInputException.from(
        parser,
        type,
        "the stored %s cannot be read exactly as %s: declare the type that was written%s"
            .formatted(stored, type.getSimpleName(), otherWay));
  }

  private final class Exact extends DelegatingDeserializer {
    private final Class<?> type;
    private final Kind kind;
    private final boolean isDateOrCalendar;

    Exact(ValueDeserializer<?> delegate, Class<?> type, Kind kind) {
      super(delegate);
      this.type = type;
      this.kind = kind;
      this.isDateOrCalendar = !type.getPackageName().equals("java.time");
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
      return new Exact(delegate, type, kind);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      ValueDeserializer<?> exact = super.createContextual(context, property);
      boolean isNumber = kind == Kind.INTEGER || kind == Kind.DECIMAL || kind == Kind.OTHER_NUMBER;
      return !isNumber && property != null && hasOwnNotation(property)
          ? exact.getDelegatee()
          : exact;
    }

    /**
     * Returns whether the class itself writes the property in another way than the mapper would.
     */
    private boolean hasOwnNotation(BeanProperty property) {
      if (property.getMember() == null) {
        return false;
      }
      JsonFormat format = property.getAnnotation(JsonFormat.class);
      BeanProperty written =
          mappers
              .properties(Form.PROPERTIES, property.getMember().getDeclaringClass())
              .get(property.getName());
      return (format != null
              && (format.shape().isNumeric()
                  || format.shape().isStructured()
                  || !format.pattern().isEmpty()))
          || property.getAnnotation(JsonSerialize.class) != null
          || (written != null
              && !elementOf(written.getType()).isAssignableFrom(elementOf(property.getType())));
    }

    private static Class<?> elementOf(JavaType declared) {
      return declared.hasContentType()
          ? elementOf(declared.getContentType())
          : ClassFields.boxed(declared.getRawClass());
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      JsonToken token = parser.currentToken();
      // The most common values skip the calls of Jackson's readers.
      if (token == JsonToken.VALUE_NUMBER_INT && type == Long.class) {
        return parser.getLongValue();
      } else if (token == JsonToken.VALUE_NUMBER_INT && type == Integer.class) {
        return parser.getIntValue();
      } else if (isUsual(token, parser)) {
        return _delegatee.deserialize(parser, context);
      }
      String text = token.isScalarValue() ? parser.getString() : "";
      Object value = _delegatee.deserialize(parser, context);
      if (!isExact(token, text, value)) {
        boolean isCode = token.isNumeric() && (kind == Kind.TIME || type.isEnum());
        throw inexact(
            parser,
            token.isNumeric() ? "number" : "value",
            type,
            isCode
                ? ", or confirm the number with @JsonFormat(shape = JsonFormat.Shape.NUMBER)"
                : "");
      }
      return value;
    }

    private boolean isUsual(JsonToken token, JsonParser parser) {
      return token == JsonToken.VALUE_EMBEDDED_OBJECT
          || switch (kind) {
            case INTEGER -> token == JsonToken.VALUE_NUMBER_INT;
            case DECIMAL -> token.isNumeric();
            case OTHER_NUMBER -> token.isNumeric() && isShort(parser);
            case BOOLEAN -> token.isBoolean();
            case TIME -> token == JsonToken.VALUE_STRING && isUsualTime(parser.getString());
            case TEXT ->
                !token.isScalarValue()
                    || (token == JsonToken.VALUE_STRING && isWord(parser.getString()));
          };
    }

    /** Recognizes most exact floating-point numbers without formatting them. */
    private boolean isShort(JsonParser parser) {
      if ((type != Double.class && type != Float.class)
          || parser.getStringLength() > DOUBLE_DIGITS) {
        return false;
      }
      String text = parser.getString();
      long digits = 0;
      double scale = 0;
      for (int i = text.startsWith("-") ? 1 : 0; i < text.length(); i++) {
        char letter = text.charAt(i);
        if (letter > '9') {
          return false; // An exponent can be out of range.
        }
        digits = letter == '.' ? digits : 10 * digits + (letter - '0');
        scale = letter == '.' ? 1 : 10 * scale;
      }
      return type == Double.class
          || Math.abs(Math.abs(parser.getFloatValue()) * Math.max(1, scale) - digits) < 0.5;
    }

    /** Jackson reads an empty text as null, and digits as an index or a timestamp. */
    private static boolean isWord(String text) {
      for (int i = 0; i < text.length(); i++) {
        char letter = text.charAt(i);
        if (letter > '9' || letter == ':' || (letter == '-' && i > 0)) {
          return true;
        }
      }
      return false;
    }

    /** Jackson would cut the time from a date, and the zone from a local time. */
    private boolean isUsualTime(String text) {
      if (type == LocalDate.class || type == LocalTime.class) {
        return isWord(text) && text.indexOf('T') < 0;
      } else if (type == LocalDateTime.class) {
        return isWord(text) && !text.endsWith("Z");
      }
      return isWord(text)
          && (!isDateOrCalendar
              || (text.length() == JACKSONS_DATE.length() && text.endsWith("Z"))
              || MILLISECONDS.matcher(text).matches());
    }

    private boolean isExact(JsonToken token, String text, @Nullable Object value) {
      if (kind == Kind.INTEGER || kind == Kind.DECIMAL || kind == Kind.OTHER_NUMBER) {
        return isSameNumber(text, value);
      }
      JsonNode written = mappers.base.valueToTree(value);
      if (token == JsonToken.START_ARRAY || written.isContainer()) {
        return token == JsonToken.START_ARRAY && written.isArray();
      }
      return value != null
          && (written.asString().equals(text) || (kind == Kind.TIME && written.isNumber()));
    }
  }
}
