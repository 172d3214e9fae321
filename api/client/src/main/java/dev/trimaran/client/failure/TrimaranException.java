package dev.trimaran.client.failure;

import dev.trimaran.base.RequestFailure;
import java.util.function.Function;

/**
 * A failed operation. The subclass says what the caller may conclude, the message says what failed
 * and why, and the hint says what to do next.
 */
public abstract sealed class TrimaranException extends RuntimeException implements RequestFailure {

  private static final long serialVersionUID = 1L;

  /** Authentication failed, or a permission is missing. The request had no effect. */
  public static final class Denied extends TrimaranException {
    private static final long serialVersionUID = 1L;

    private Denied(String code, String message, String hint) {
      super(code, message, hint);
    }
  }

  /** The request may or may not have taken effect, usually because no response arrived in time. */
  public static final class OutcomeUnknown extends TrimaranException {
    private static final long serialVersionUID = 1L;

    private final String detail;

    public OutcomeUnknown(String code, String message, String detail, String hint) {
      super(code, message, hint);
      this.detail = detail;
    }

    @Override
    public String detail() {
      return detail;
    }
  }

  /** No usable connection could be made to any of the nodes. */
  public static final class Unreachable extends TrimaranException {
    private static final long serialVersionUID = 1L;

    /** Why there is no connection. The name of a constant is the failure's code. */
    public enum Reason {
      /** The connection was refused or timed out, or the host is unknown. */
      UNREACHABLE,
      /** A node that had responded has stopped serving. */
      UNAVAILABLE,
      /** The server uses another protocol. */
      WRONG_PORT,
      /** The server uses TLS, but the client does not. */
      TLS_REQUIRED,
      /** The client uses TLS, but the server does not. */
      NO_TLS,
      /** The server's certificate is not signed by a trusted authority. */
      UNTRUSTED,
      /** The server's certificate is outside its validity period. */
      EXPIRED,
      /** The server's certificate is not valid for its address. */
      OTHER_CERTIFICATE,
      /** The server's certificate is revoked. */
      REVOKED,
      /** The client's certificate is missing or was rejected. */
      CLIENT_CERTIFICATE,
      /** The TLS handshake failed for another reason. */
      TLS
    }

    private final Reason reason;

    public Unreachable(Reason reason, String message, String hint) {
      super(reason.name(), message, hint);
      this.reason = reason;
    }

    public Reason reason() {
      return reason;
    }

    /** Returns whether the TLS settings of client and server do not match. */
    public boolean isTls() {
      return reason != Reason.UNREACHABLE
          && reason != Reason.UNAVAILABLE
          && reason != Reason.WRONG_PORT;
    }
  }

  /** The server or the client itself did not carry out the request. */
  public static final class Rejected extends TrimaranException {
    private static final long serialVersionUID = 1L;

    /** Why the request was not carried out. */
    public enum Reason {
      /** An argument or a setting is invalid. */
      INVALID_INPUT,
      /** The object does not exist, or its state does not allow the request. */
      WRONG_STATE,
      /** The cluster cannot serve at present, for example during an election. */
      UNAVAILABLE,
      /** The server is an older release or another product. */
      UNSUPPORTED,
      /** The calling thread was interrupted. */
      INTERRUPTED,
      /** The write was fenced by a lock that is no longer held. */
      LOCK_LOST,
      /** Any other reason, such as a full disk. */
      FAILED
    }

    private final Reason reason;

    public Rejected(Reason reason, String code, String message, String hint) {
      super(code, message, hint);
      this.reason = reason;
    }

    public Reason reason() {
      return reason;
    }
  }

  private final String code;
  private final String hint;

  /** The phrases that the texts may contain. Set only on a new copy. */
  private Phrase[] phrases = {};

  private TrimaranException(String code, String message, String hint) {
    super(message);
    this.code = code;
    this.hint = hint;
  }

  /** Reports invalid input with the general code {@code USAGE}. */
  public static TrimaranException usage(String message, String hint) {
    return invalid("USAGE", message, hint);
  }

  /** Reports an invalid argument or setting. */
  public static TrimaranException invalid(String code, String message, String hint) {
    return new Rejected(Rejected.Reason.INVALID_INPUT, code, message, hint);
  }

  /** Reports an object that does not exist or is in the wrong state. */
  public static TrimaranException wrongState(String code, String message, String hint) {
    return new Rejected(Rejected.Reason.WRONG_STATE, code, message, hint);
  }

  /** Reports a cluster that responds, but cannot serve at present. */
  public static TrimaranException unavailable(String message, String hint) {
    return new Rejected(Rejected.Reason.UNAVAILABLE, "UNAVAILABLE", message, hint);
  }

  /** Reports an interrupt of the calling thread. */
  public static TrimaranException interrupted(String message, String hint) {
    return new Rejected(Rejected.Reason.INTERRUPTED, "INTERRUPTED", message, hint);
  }

  /** Reports a failure that has no more specific reason. */
  public static TrimaranException failed(String code, String message, String hint) {
    return new Rejected(Rejected.Reason.FAILED, code, message, hint);
  }

  /** Reports failed authentication or a missing permission. */
  public static TrimaranException denied(String code, String message, String hint) {
    return new Denied(code, message, hint);
  }

  /** Reports a connection that was refused or timed out. */
  public static TrimaranException unreachable(String message, String hint) {
    return new Unreachable(Unreachable.Reason.UNREACHABLE, message, hint);
  }

  /** Reports a request that may have taken effect. */
  public static TrimaranException outcomeUnknown(String code, String message, String hint) {
    return new OutcomeUnknown(code, message, message, hint);
  }

  /** Returns a stable uppercase identifier for scripts, such as {@code PORT_TAKEN}. */
  public String code() {
    return code;
  }

  /** Returns the message and the hint, so that logs and stack traces show both. */
  @Override
  public String getMessage() {
    return hint.isEmpty() ? message() : message() + (message().endsWith("?") ? " " : "; ") + hint;
  }

  /** Returns what failed and why. */
  public String message() {
    return String.valueOf(super.getMessage());
  }

  /** Returns the message for a caller that has only read, without a warning about writes. */
  public String detail() {
    return message();
  }

  /** Returns what the user should do next, or an empty string. */
  public String hint() {
    return hint;
  }

  /** Returns whether this is a rejection for the given reason. */
  public boolean is(Rejected.Reason reason) {
    return this instanceof Rejected rejected && rejected.reason == reason;
  }

  /** Returns false for an {@link OutcomeUnknown}. */
  @Override
  public boolean isDefinite() {
    return !(this instanceof OutcomeUnknown);
  }

  /**
   * Returns whether a later attempt may succeed. After an {@link OutcomeUnknown}, only idempotent
   * work may be repeated.
   */
  @Override
  public boolean isTransient() {
    return this instanceof Unreachable
        || this instanceof OutcomeUnknown
        || is(Rejected.Reason.UNAVAILABLE);
  }

  /** Returns a transient failure with the same texts and the code {@code UNAVAILABLE}. */
  public TrimaranException asTransient() {
    TrimaranException copy =
        switch (this) {
          case Unreachable e -> new Unreachable(Unreachable.Reason.UNAVAILABLE, message(), hint);
          case OutcomeUnknown e -> new OutcomeUnknown("UNAVAILABLE", message(), e.detail, hint);
          default -> unavailable(message(), hint);
        };
    return copy.copyMentioning(phrases);
  }

  /** Returns a failure with the same type, reason, code and stack trace, but other texts. */
  TrimaranException copy(String message, String newHint) {
    TrimaranException copy =
        switch (this) {
          case Denied e -> new Denied(code, message, newHint);
          case Unreachable e -> new Unreachable(e.reason, message, newHint);
          case Rejected e -> new Rejected(e.reason, code, message, newHint);
          case OutcomeUnknown e ->
              new OutcomeUnknown(
                  code, message, message.equals(message()) ? e.detail : message, newHint);
        };
    copy.phrases = phrases;
    if (getCause() != null) {
      copy.initCause(getCause());
    }
    copy.setStackTrace(getStackTrace());
    return copy;
  }

  /** Sets the cause, as {@link #initCause} does, and returns this failure. */
  public TrimaranException causedBy(Throwable cause) {
    initCause(cause);
    return this;
  }

  public TrimaranException withMessage(String message) {
    return copy(message, hint);
  }

  public TrimaranException withHint(String newHint) {
    return copy(message(), newHint);
  }

  public TrimaranException withHint(Phrase newHint) {
    return withHint(newHint.toString()).copyMentioning(newHint);
  }

  /** Returns a copy that records which phrases its message and hint were built from. */
  TrimaranException copyMentioning(Phrase... used) {
    TrimaranException copy = withHint(hint);
    copy.phrases = used.clone();
    return copy;
  }

  /** Returns the failure with a program's own wording for the phrases that it mentions. */
  TrimaranException copyRephrased(Function<Phrase, String> wording) {
    String message = message();
    String newHint = hint;
    for (Phrase phrase : phrases) {
      message = message.replace(phrase.toString(), wording.apply(phrase));
      newHint = newHint.replace(phrase.toString(), wording.apply(phrase));
    }
    return copy(message, newHint).copyMentioning();
  }
}
