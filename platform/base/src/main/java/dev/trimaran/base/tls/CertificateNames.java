package dev.trimaran.base.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Reads the names in a certificate and matches them against host names (RFC 9525). */
public final class CertificateNames {

  private static final int DNS_NAME = 2;
  private static final int URI_NAME = 6;
  private static final int IP_ADDRESS = 7;

  /** The maximum length of a name in a message. The other side chooses the name. */
  private static final int MAX_PRINTED_CHARS = 200;

  private CertificateNames() {}

  /** Returns the common name (CN) of the subject. If there are several, returns the last. */
  public static Optional<String> commonName(X509Certificate certificate) {
    return commonName(certificate.getSubjectX500Principal());
  }

  private static Optional<String> commonName(X500Principal principal) {
    try {
      for (Rdn part : new LdapName(principal.getName()).getRdns().reversed()) {
        Attribute attribute = part.toAttributes().get("CN");
        if (attribute != null && attribute.get() instanceof String name && !name.isEmpty()) {
          return Optional.of(name);
        }
      }
      return Optional.empty();
    } catch (NamingException e) {
      return Optional.empty();
    }
  }

  /** Returns the DNS names and IP addresses among the subject alternative names. */
  public static List<String> hosts(X509Certificate certificate) {
    List<String> hosts = alternativeNames(certificate, DNS_NAME);
    hosts.addAll(alternativeNames(certificate, IP_ADDRESS));
    return hosts;
  }

  /**
   * Returns whether a certificate is valid for a host name or IP address. As in the JDK and
   * OpenSSL, the common name counts as a host name if the certificate has no DNS name.
   */
  public static boolean matchesHost(X509Certificate certificate, String host) {
    Optional<InetAddress> address = address(host);
    if (address.isPresent()) {
      return alternativeNames(certificate, IP_ADDRESS).stream()
          .anyMatch(name -> address(name).equals(address));
    }
    List<String> patterns = alternativeNames(certificate, DNS_NAME);
    if (patterns.isEmpty()) {
      commonName(certificate).ifPresent(patterns::add);
    }
    return patterns.stream().anyMatch(pattern -> matches(normalize(pattern), normalize(host)));
  }

  /** Returns whether the common name or a subject alternative name matches the given name. */
  static boolean has(X509Certificate certificate, String name) {
    if (name.startsWith("CN:")) {
      return commonName(certificate).equals(Optional.of(name.substring("CN:".length())));
    }
    if (name.startsWith("DNS:")) {
      return hasAlternativeName(certificate, name.substring("DNS:".length()));
    }
    return commonName(certificate).equals(Optional.of(name))
        || alternativeNames(certificate, URI_NAME).contains(name)
        || hasAlternativeName(certificate, name);
  }

  private static boolean hasAlternativeName(X509Certificate certificate, String host) {
    return (address(host).isPresent() || !alternativeNames(certificate, DNS_NAME).isEmpty())
        && matchesHost(certificate, host);
  }

  /** Returns a short, quoted form of a name that is safe to log. */
  static String quote(X500Principal principal) {
    return "'" + printable(commonName(principal).orElseGet(principal::getName)) + "'";
  }

  /** Replaces control characters, with which the other side could forge log lines. */
  static String printable(String text) {
    String safe = text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    return safe.length() > MAX_PRINTED_CHARS ? safe.substring(0, MAX_PRINTED_CHARS) + "..." : safe;
  }

  /** A wildcard stands for exactly one label, the leftmost (RFC 9525, section 6.3). */
  private static boolean matches(String pattern, String host) {
    int dot = host.indexOf('.');
    return pattern.equals(host) || (dot > 0 && pattern.equals("*" + host.substring(dot)));
  }

  private static String normalize(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }

  private static Optional<InetAddress> address(String host) {
    return IpLiterals.parse(host.replaceFirst("%[^\\]]*", ""));
  }

  private static List<String> alternativeNames(X509Certificate certificate, int type) {
    List<String> names = new ArrayList<>();
    try {
      Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      for (List<?> entry : all == null ? List.<List<?>>of() : all) {
        if (entry.get(0).equals(type) && entry.get(1) instanceof String name) {
          names.add(name);
        }
      }
    } catch (CertificateParsingException e) {
      // A damaged extension matches no name.
    }
    return names;
  }
}
