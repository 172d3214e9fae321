package dev.trimaran.spring.graph;

import org.jspecify.annotations.Nullable;

/** A key or value cannot be cached, because a hit would differ from the method's result. */
public final class UncacheableException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;
  private static final int MAX_PATH_LENGTH = 300;

  private String path = "";

  /** Creates an exception whose reason continues the path of the field. */
  public UncacheableException(String reason, @Nullable Throwable cause) {
    super(reason, cause);
  }

  static UncacheableException of(Class<?> type, String reason) {
    return new UncacheableException(" is a " + type.getTypeName() + ", " + reason, null);
  }

  /** Describes an object whose exact path is unknown, because it was found in the copy. */
  static UncacheableException containing(Class<?> type, String reason) {
    return new UncacheableException(" contains a " + type.getTypeName() + ", " + reason, null);
  }

  /** Adds a step to the start of the path, and returns this exception. */
  public UncacheableException inside(String step) {
    path = step + path.substring(0, Math.min(path.length(), MAX_PATH_LENGTH));
    return this;
  }

  @Override
  public String getMessage() {
    return path + super.getMessage();
  }
}
