package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.value.Codec;
import dev.trimaran.json.JacksonChoices;
import dev.trimaran.json.Notation;
import dev.trimaran.json.ValueException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidTypeIdException;

/** Finds out whether a stored key would still be written with the same bytes. */
public final class KeyChanges {
  private static final String SUBTYPE_START = "{\"" + Notation.ENTRIES.typeProperty() + "\":\"";

  private final Encoding encoding;

  private KeyChanges(Encoding encoding) {
    this.encoding = encoding;
  }

  /** Returns empty for the application's own codec, and for keys that accept any bytes. */
  public static Optional<KeyChanges> of(Codec<?> keys) {
    return keys instanceof Encoding.Source source && source.encoding().canKeysChange()
        ? Optional.of(new KeyChanges(source.encoding()))
        : Optional.empty();
  }

  /** Returns the start that a key shares with all keys of its subtype, which may be empty. */
  public static String subtypePrefix(String key) {
    return key.startsWith(SUBTYPE_START)
        ? key.substring(0, key.indexOf('"', SUBTYPE_START.length()) + 1)
        : "";
  }

  /**
   * Returns whether a lookup would miss a stored key.
   *
   * @param own any key as the current class writes it
   */
  public boolean wouldMiss(byte[] stored, byte[] own) {
    try {
      return !isReproduced(stored) && differs(stored, own);
    } catch (RuntimeException e) {
      return isUnknownConstant(e) ? hasOtherNames(stored, own) : differs(stored, own);
    }
  }

  private boolean isReproduced(byte[] key) {
    return Arrays.equals(encoding.write(encoding.read(key)), key);
  }

  /**
   * No lookup can ask for a key with an enum constant or a subtype that only another version has.
   */
  private static boolean isUnknownConstant(RuntimeException failure) {
    return failure instanceof ValueException
        && switch (failure.getCause()) {
          case InvalidTypeIdException subtype -> subtype.getTypeId() != null;
          case InvalidFormatException text ->
              text.getTargetType().isEnum() && text.getValue() instanceof String;
          case null, default -> false;
        };
  }

  /** A key's class need not be readable. Only the names of its properties can then be compared. */
  private boolean differs(byte[] stored, byte[] own) {
    try {
      if (isReproduced(own)) {
        return true;
      }
    } catch (RuntimeException e) {
      // Jackson can write the class, but not create it.
    }
    return hasOtherNames(stored, own);
  }

  private boolean hasOtherNames(byte[] stored, byte[] own) {
    boolean hasFixedNames = JacksonChoices.allOf(encoding.valueClass()).findAny().isEmpty();
    return hasFixedNames && !encoding.valueClass().isSealed() && !names(stored).equals(names(own));
  }

  private static List<String> names(byte[] key) {
    String json = new String(key, UTF_8);
    return StoredJson.isObject(json) ? List.copyOf(StoredJson.parts(json).keySet()) : List.of();
  }
}
