package dev.trimaran.raft.kv.auth;

/**
 * The user on whose behalf a request runs. The node that receives the request has verified the
 * credentials. Whether the user still exists, and what the user may do, is decided later.
 *
 * @param user the user's name, or the empty string if the request has no credentials
 * @param loginRevision the auth revision at which the user's password was verified. The login is
 *     invalid once the user has been deleted or the password has changed at a later revision.
 */
public record Caller(String user, long loginRevision) {

  /** The caller of a request without credentials. */
  public static final Caller ANONYMOUS = new Caller("", 0);

  /** A certificate does not depend on a password, so its login is later than every change. */
  private static final long CERTIFICATE_REVISION = Long.MAX_VALUE;

  /** Returns the caller that a verified client certificate names. */
  public static Caller ofCertificate(String commonName) {
    return new Caller(commonName, CERTIFICATE_REVISION);
  }

  public boolean isAnonymous() {
    return user.isEmpty();
  }

  boolean hasCertificate() {
    return loginRevision == CERTIFICATE_REVISION;
  }
}
