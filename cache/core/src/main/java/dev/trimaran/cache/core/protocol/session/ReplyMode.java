package dev.trimaran.cache.core.protocol.session;

/** Whether a client wants replies ({@code CLIENT REPLY}). */
public enum ReplyMode {
  ON,
  OFF,
  /** The reply to the current request is suppressed. */
  SKIPPING,
  /** Set by {@code CLIENT REPLY SKIP}. The reply to the next request will be suppressed. */
  SKIP_NEXT
}
