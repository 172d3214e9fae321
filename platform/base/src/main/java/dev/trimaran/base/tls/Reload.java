package dev.trimaran.base.tls;

/** The result of {@link Tls#reload}. */
public sealed interface Reload {

  /** The files have the content that is already in use. */
  record Unchanged() implements Reload {}

  /**
   * New handshakes use the new content of the files.
   *
   * @param closedConnections how many connections were closed because their certificate is not
   *     trusted under the new content
   */
  record Reloaded(int closedConnections) implements Reload {}

  /**
   * The files cannot be used, so their previous content remains in use.
   *
   * @param reason a message for the user
   * @param repeated whether the previous attempt failed for the same reason
   */
  record Failed(String reason, boolean repeated) implements Reload {}
}
