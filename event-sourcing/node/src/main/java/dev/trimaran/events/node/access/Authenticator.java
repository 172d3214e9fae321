package dev.trimaran.events.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates callers by the {@code authorization: Basic ...} header (RFC 7617). Verified
 * credentials are cached, so a password is not hashed again until it changes. Authentication blocks
 * while it reads the account and hashes the password.
 */
final class Authenticator {

  /** The maximum number of passwords hashed concurrently. Each hash occupies one processor. */
  private static final int MAX_CONCURRENT_HASHES = 2;

  /** The maximum number of verified credentials in the cache. */
  private static final int CACHE_SIZE = 1_024;

  /** A call waits for its hash even after it has been canceled, so the line needs a limit. */
  static final int MAX_WAITING_HASHES = 1_024;

  private static final String BASIC = "basic ";

  private final Users users;
  private final Semaphore hashing;
  private final SecretKeySpec key;

  /** Password hashes, keyed by an HMAC of their verified credentials. */
  private final Map<String, PasswordHash> verifiedUsers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, PasswordHash> eldest) {
          return size() > CACHE_SIZE;
        }
      };

  Authenticator(Users users) {
    this(users, new Semaphore(MAX_CONCURRENT_HASHES, true));
  }

  Authenticator(Users users, Semaphore hashing) {
    this.hashing = hashing;
    this.users = users;
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    this.key = new SecretKeySpec(random, "HmacSHA256");
  }

  /**
   * Determines the caller's identity.
   *
   * @param header the value of the {@code authorization} header, or null if there is none
   * @return the identity, which is {@link Identity#ANONYMOUS} if there is no header
   * @throws StatusRuntimeException with UNAUTHENTICATED if the credentials are wrong or the header
   *     is malformed
   */
  Identity identify(@Nullable String header) {
    if (header == null) {
      return Identity.ANONYMOUS;
    }
    String[] parts = credentials(header);
    try {
      User user = users.find(parts[0]).user();
      if (user != null && !user.disabled() && verify(parts[0], parts[1], user)) {
        return Identity.of(user);
      }
      if (user == null) {
        // The user does not exist. Hash the password anyway, so that the response time does not
        // reveal which logins exist.
        hash(parts[1], PasswordHash.DUMMY);
      }
    } catch (IOException e) {
      throw Status.UNAVAILABLE
          .withDescription("cannot read the user accounts: " + e.getMessage())
          .asRuntimeException();
    }
    throw unauthenticated("the login or password is wrong, or the user is disabled");
  }

  /** Returns whether a caller's account has been deleted or disabled, or has lost a role. */
  boolean isRevoked(Identity identity) throws IOException {
    if (identity.login() == null) {
      return false;
    }
    User user = users.find(identity.login()).user();
    return user == null
        || user.disabled()
        || !Identity.of(user).roles().containsAll(identity.roles());
  }

  /** Extracts the password from a header without verifying it. */
  String password(String header) {
    return credentials(header)[1];
  }

  private static String[] credentials(String header) {
    if (header.length() <= BASIC.length()
        || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      throw unauthenticated(
          "the authorization header must use the 'Basic' scheme with a login and password");
    }
    try {
      byte[] decoded = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
      String text = new String(decoded, UTF_8);
      int colon = text.indexOf(':');
      if (colon > 0) {
        return new String[] {text.substring(0, colon), text.substring(colon + 1)};
      }
    } catch (IllegalArgumentException e) {
      // Invalid base64 is rejected below.
    }
    throw unauthenticated(
        "the authorization header does not contain a base64-encoded login and password");
  }

  private boolean verify(String login, String password, User user) {
    String fingerprint = fingerprint(login, password);
    synchronized (verifiedUsers) {
      if (user.password().equals(verifiedUsers.get(fingerprint))) {
        return true;
      }
    }
    boolean matches =
        users.isInitialHash(password, user.password()) || hash(password, user.password());
    if (matches) {
      synchronized (verifiedUsers) {
        verifiedUsers.put(fingerprint, user.password());
      }
    }
    return matches;
  }

  private boolean hash(String password, PasswordHash expected) {
    if (hashing.getQueueLength() >= MAX_WAITING_HASHES) {
      throw Status.UNAVAILABLE
          .withDescription(
              "Server Is Too Busy: "
                  + MAX_WAITING_HASHES
                  + " passwords are waiting to be checked; try again in a moment")
          .asRuntimeException();
    }
    hashing.acquireUninterruptibly();
    try {
      return expected.matches(password);
    } finally {
      hashing.release();
    }
  }

  /** Returns an HMAC of the credentials, computed with a random key that only this object knows. */
  private String fingerprint(String login, String password) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(key);
      mac.update(login.getBytes(UTF_8));
      mac.update((byte) 0);
      return Base64.getEncoder().encodeToString(mac.doFinal(password.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA-256 is not available in this JDK", e);
    }
  }

  private static StatusRuntimeException unauthenticated(String reason) {
    return Status.UNAUTHENTICATED.withDescription(reason).asRuntimeException();
  }
}
