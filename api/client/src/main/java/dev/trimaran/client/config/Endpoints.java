package dev.trimaran.client.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.HomePaths;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A parsed, comma-separated list of {@code host:port} pairs or URLs. It accepts the addresses that
 * {@code trimaran up} prints, and the URLs that the clients of etcd, Redis and KurrentDB use.
 *
 * @param addresses the {@code host:port} of each node; never empty
 * @param credentials the TLS settings and the login in the URL
 * @param isClearText whether the URL asks for clear text; a bare address leaves that open
 * @param database the database number in the path of a Redis URL, if any
 */
public record Endpoints(
    List<String> addresses,
    Credentials credentials,
    boolean isClearText,
    Optional<Integer> database) {

  private static final int MAX_PORT = 65_535;
  private static final Pattern URL =
      Pattern.compile(
          "(?:(?<scheme>[A-Za-z+]+)://(?:(?<user>[^:@/]*)(?::(?<password>.*))?@)?)?"
              + "(?<hosts>[^/?]*)(?:/(?<path>[^?]*))?(?:\\?(?<query>.*))?");
  private static final Pattern HOST =
      Pattern.compile("(?<host>\\[[0-9a-fA-F:.]+]|[\\w.-]+)(?::(?<port>\\d{1,9}))?");

  /** Returns endpoints without TLS settings or credentials. */
  public static Endpoints of(List<String> addresses) {
    return new Endpoints(addresses, Credentials.NONE, false, Optional.empty());
  }

  /**
   * Parses a list of addresses.
   *
   * @throws TrimaranException if an address is malformed, or contains a setting that the client
   *     does not support
   */
  public static Endpoints parse(Service service, String text) {
    List<String> addresses = new ArrayList<>();
    Endpoints first = null;
    for (String url : text.split(",\\s*(?=[A-Za-z+]+://)", -1)) {
      Endpoints next;
      try {
        next = parseUrl(service, url.strip());
      } catch (IllegalArgumentException e) {
        throw invalidAddress(service, text, String.valueOf(e.getMessage()));
      }
      first = first == null ? next : first;
      if (!first.agreesWith(next)) {
        throw invalidAddress(service, text, "the URLs differ in TLS, user or database");
      }
      addresses.addAll(next.addresses);
    }
    return Objects.requireNonNull(first).withAddresses(addresses);
  }

  /** Returns whether the text names a whole cluster, as {@code trimaran://db1,db2} does. */
  public static boolean isClusterUri(String text) {
    String uri = text.strip().toLowerCase(Locale.ROOT);
    return uri.startsWith("trimaran://") || uri.startsWith("trimarans://");
  }

  /** Returns whether the text is one {@code host:port}. */
  public static boolean isAddress(String text) {
    try {
      address(Service.KV, text, false);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private Endpoints withAddresses(List<String> others) {
    return new Endpoints(List.copyOf(others), credentials, isClearText, database);
  }

  private boolean agreesWith(Endpoints other) {
    return isEncrypted() == other.isEncrypted()
        && credentials.identity().equals(other.credentials.identity())
        && credentials.user().equals(other.credentials.user())
        && credentials.password().equals(other.credentials.password())
        && database.equals(other.database);
  }

  /** Returns whether the URL requires TLS. */
  public boolean isEncrypted() {
    return credentials.usesTls();
  }

  private static Endpoints parseUrl(Service service, String text) {
    Matcher url = URL.matcher(text);
    Checks.argument(url.matches(), "it is not host:port");
    String scheme = group(url, "scheme").toLowerCase(Locale.ROOT);
    if (!scheme.isEmpty() && !service.hasScheme(scheme)) {
      throw new IllegalArgumentException(
          Stream.of(Service.values())
              .filter(other -> other.hasScheme(scheme))
              .findFirst()
              .map(other -> "it is " + other.usage())
              .orElse("the scheme " + scheme + " is not supported"));
    }
    List<String> addresses =
        Stream.of(group(url, "hosts").split(","))
            .map(host -> address(service, host.strip(), !scheme.isEmpty()))
            .toList();
    Checks.argument(!addresses.isEmpty(), "it is not host:port");
    String path = group(url, "path").replaceFirst("/+$", "");
    Checks.argument(
        path.isEmpty() || service == Service.CACHE && path.matches("\\d{1,9}"),
        "the path /" + path + " is not supported");
    Map<String, String> parameters = parameters(service, group(url, "query"));
    Optional<ClientTls> tls = tls(scheme, parameters);
    Endpoints parsed =
        new Endpoints(
            addresses,
            new Credentials(tls, decoded(group(url, "user")), decoded(group(url, "password"))),
            tls.isEmpty() && !scheme.isEmpty() && !isClusterUri(text),
            path.isEmpty() ? Optional.empty() : Optional.of(Integer.parseInt(path)));
    Checks.argument(
        service != Service.KV || url.group("user") == null,
        "a URL of the key-value store cannot contain a user; " + Phrase.MOVE_USER);
    Checks.argument(
        parsed.isEncrypted() || identity(parameters).isEmpty(),
        "userCertFile cannot be used without TLS");
    return parsed;
  }

  /**
   * Parses one address. The port may be omitted only in a URL, because a word with neither a scheme
   * nor a port is more likely to be a mistake than a host name.
   */
  private static String address(Service service, String text, boolean isUrl) {
    Matcher host = HOST.matcher(text);
    Checks.argument(host.matches() && (isUrl || host.group("port") != null), "it is not host:port");
    int port =
        host.group("port") == null ? service.defaultPort() : Integer.parseInt(host.group("port"));
    Checks.argument(port >= 1 && port <= MAX_PORT, "the port is not between 1 and " + MAX_PORT);
    return host.group("host") + ":" + port;
  }

  /**
   * Returns the TLS settings that the URL specifies. As in KurrentDB's clients, an event store
   * connection string implies TLS unless it contains {@code tls=false}.
   */
  private static Optional<ClientTls> tls(String scheme, Map<String, String> parameters) {
    boolean isTlsScheme =
        !Set.of("", "http", "trimaran", "etcd", "redis", "valkey").contains(scheme);
    boolean tls = isTrue("tls", parameters.getOrDefault("tls", String.valueOf(isTlsScheme)));
    boolean verifiesCertificate =
        isTrue("tlsVerifyCert", parameters.getOrDefault("tlsverifycert", "true"));
    String authority = parameters.getOrDefault("tlscafile", "");
    if (!tls) {
      return Optional.empty();
    }
    Checks.argument(
        verifiesCertificate,
        "certificates are always verified; specify the node's certificate in tlsCaFile");
    Optional<Path> trusted =
        authority.isEmpty() ? Optional.empty() : Optional.of(HomePaths.of(authority));
    return Optional.of(new ClientTls(trusted, identity(parameters), Optional.empty()));
  }

  /** Returns the parameters of a connection string by their lowercase names. */
  private static Map<String, String> parameters(Service service, String query) {
    Map<String, String> parameters = new HashMap<>();
    for (String parameter : query.isEmpty() ? new String[0] : query.split("&")) {
      Checks.argument(service == Service.EVENTS, "parameters after ? are not supported");
      String[] pair = parameter.split("=", 2);
      String name = pair[0].toLowerCase(Locale.ROOT);
      Checks.argument(
          name.matches("tls|tlsverifycert|tlscafile|usercertfile|userkeyfile"),
          "the parameter "
              + pair[0]
              + " is not supported; only tls, tlsCaFile, userCertFile and userKeyFile are");
      parameters.put(name, pair.length < 2 ? "" : decoded(pair[1]));
    }
    return parameters;
  }

  private static Optional<ClientTls.Identity> identity(Map<String, String> parameters) {
    String certificate = parameters.getOrDefault("usercertfile", "");
    String key = parameters.getOrDefault("userkeyfile", "");
    Checks.argument(
        certificate.isEmpty() == key.isEmpty(),
        "userCertFile and userKeyFile must be given together");
    return certificate.isEmpty()
        ? Optional.empty()
        : Optional.of(new ClientTls.Identity(HomePaths.of(certificate), HomePaths.of(key)));
  }

  private static boolean isTrue(String name, String value) {
    Checks.argument(value.matches("(?i)true|false"), name + " must be true or false");
    return Boolean.parseBoolean(value);
  }

  private static String group(Matcher url, String name) {
    return Objects.requireNonNullElse(url.group(name), "");
  }

  /**
   * Decodes the percent escapes in part of a URL. Plus signs are left unchanged, as are percent
   * signs that do not start an escape.
   */
  private static String decoded(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }

  private static TrimaranException invalidAddress(Service service, String text, String reason) {
    String redacted = text.replaceFirst("^(\\s*[A-Za-z+]+://)?.*@", "$1***@");
    return Failures.mentioning(
        TrimaranException.invalid(
            "BAD_ENDPOINT",
            "cannot use the address '" + redacted + "': " + reason,
            "specify a host and a port, " + Phrase.EXAMPLE_HOST + ":" + service.defaultPort()),
        Phrase.EXAMPLE_HOST,
        Phrase.MOVE_USER);
  }

  /** Returns the addresses without the credentials. */
  @Override
  public String toString() {
    return String.join(",", addresses);
  }
}
