package dev.trimaran.server.tls;

import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.base.tls.Reload;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One loaded set of certificate, key, CA bundle and revocation list. */
final class CertificateSet {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /**
   * Warnings begin this long before expiry, or in the last tenth of a shorter-lived certificate.
   */
  private static final Duration EXPIRY_NOTICE = Duration.ofDays(14);

  private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

  private final String name;
  private final Tls tls;
  private final Optional<SelfSigned> selfSigned;
  private final Function<Tls, List<TlsProblem>> check;

  /** The earliest time for the next warning about expiry. Only the reloading thread uses it. */
  private Instant nextWarning = Instant.MIN;

  /** Whether an expiry made connections fail at the last reload. Used by the same thread. */
  private boolean wasExpired;

  /**
   * Wraps a loaded set.
   *
   * @param name the name of the set in logs and metrics
   * @param check finds the problems that the other side would have with this side's certificate
   */
  CertificateSet(
      String name,
      Tls tls,
      Optional<SelfSigned> selfSigned,
      Function<Tls, List<TlsProblem>> check) {
    this.name = name;
    this.tls = tls;
    this.selfSigned = selfSigned;
    this.check = check;
  }

  String name() {
    return name;
  }

  Tls tls() {
    return tls;
  }

  /** Returns the files of the certificate if the node has created it. */
  Optional<Identity> selfSignedFiles() {
    return selfSigned.map(SelfSigned::files);
  }

  /** Reloads the files if they have changed, and logs whatever an operator needs to know. */
  void reload(Instant now) {
    renew(now);
    switch (tls.reload()) {
      case Reload.Reloaded(int closed) -> {
        LOG.info(
            "reloaded the {} TLS files; the certificate expires at {}, and {} connections with an"
                + " untrusted certificate were closed",
            name,
            tls.expiry().orElseThrow(),
            closed);
        check.apply(tls).forEach(problem -> LOG.warn("{} TLS: {}", name, problem));
        nextWarning = Instant.MIN;
      }
      case Reload.Failed(String reason, boolean repeated) -> {
        if (!repeated) {
          LOG.warn(
              "cannot reload the {} TLS files; the previous ones stay in use: {}", name, reason);
        }
      }
      case Reload.Unchanged _ -> {}
    }
    logExpiry(now);
  }

  /** Describes the expired certificate that makes new connections fail, if there is one. */
  Optional<String> expiryProblem(Instant now) {
    return Expiry.problem(name, tls, now);
  }

  private void logExpiry(Instant now) {
    Optional<String> problem = expiryProblem(now);
    if (problem.isPresent()) {
      if (isWarningDue(now) || !wasExpired) {
        LOG.error(
            "{}, so new connections fail; replace its files, which needs no restart",
            problem.get());
      }
    } else if (isExpiring(now) && isWarningDue(now)) {
      Instant expiry = tls.expiry().orElseThrow();
      LOG.warn(
          "the {} certificate {} at {}; replace its files, which needs no restart",
          name,
          expiry.isBefore(now) ? "expired" : "expires",
          expiry);
    } else {
      for (X509Certificate authority : tls.authorities()) {
        if (Expiry.isExpired(authority, now) && isWarningDue(now)) {
          LOG.warn(
              "{}; renew the certificates that it has issued, and remove it from the CA file",
              Expiry.describeAuthority(name, authority));
        }
      }
    }
    wasExpired = problem.isPresent();
  }

  private void renew(Instant now) {
    if (selfSigned.isEmpty() || timeToExpiry(now).compareTo(SelfSigned.RENEWAL_MARGIN) > 0) {
      return;
    }
    try {
      selfSigned.get().ensure(now);
    } catch (IOException e) {
      if (isWarningDue(now)) {
        LOG.warn(e.getMessage());
      }
    }
  }

  /** Returns the time until the first of this side's certificates expires; negative afterwards. */
  Duration timeToExpiry(Instant now) {
    return Duration.between(now, tls.expiry().orElseThrow());
  }

  private boolean isExpiring(Instant now) {
    X509Certificate own = tls.certificates().getFirst();
    Duration lifetime =
        Duration.between(own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
    Duration left = timeToExpiry(now);
    return left.compareTo(EXPIRY_NOTICE) < 0 && left.compareTo(lifetime.dividedBy(10)) < 0;
  }

  private boolean isWarningDue(Instant now) {
    boolean isDue = now.isAfter(nextWarning);
    if (isDue) {
      nextWarning = now.plus(WARNING_INTERVAL);
    }
    return isDue;
  }
}
