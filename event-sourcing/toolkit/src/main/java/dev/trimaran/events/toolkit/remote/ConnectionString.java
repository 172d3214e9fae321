package dev.trimaran.events.toolkit.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the connection strings of KurrentDB's clients. A string may contain a password, so no
 * error message quotes a part that could belong to it.
 */
final class ConnectionString {

  private static final int DEFAULT_PORT = 2113;
  private static final Pattern FORMAT =
      Pattern.compile(
          "(?:esdb|kurrentdb|kurrent|kdb)(?:\\+discover)?://"
              + "(?:(?<user>[^:@/?]+):(?<password>[^@]*)@)?"
              + "(?<hosts>[^/?@]+)/?(?:\\?(?<query>[^@]*))?");

  private static final String CA = "tlsCaFile";
  private static final String CERTIFICATE = "userCertFile";
  private static final String KEY = "userKeyFile";
  private static final String CRL = "tlsCrlFile";
  private static final String DEADLINE = "defaultDeadline";
  private static final List<String> PARAMETERS =
      List.of("tls", "tlsVerifyCert", CA, CERTIFICATE, KEY, CRL, DEADLINE);

  private final Map<String, String> parameters = new HashMap<>();

  private ConnectionString(String query) {
    for (String parameter : query.isEmpty() ? new String[0] : query.split("&")) {
      String[] pair = parameter.split("=", 2);
      String name =
          PARAMETERS.stream()
              .filter(pair[0]::equalsIgnoreCase)
              .findFirst()
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "the parameter " + pair[0] + " is not supported; use only " + PARAMETERS));
      Checks.argument(pair.length == 2 && !pair[1].isEmpty(), name + " needs a value");
      parameters.put(name, decode(pair[1]));
    }
  }

  static RemoteConfig parse(String text) throws IOException {
    Matcher parts = FORMAT.matcher(text.strip());
    Checks.argument(
        parts.matches(),
        "a connection string has the form kurrentdb://[USER:PASSWORD@]HOST:PORT,...[?PARAMETERS];"
            + " write any other @ as %40");
    RemoteConfig config =
        RemoteConfig.of(
            Stream.of(parts.group("hosts").split(","))
                .map(host -> host.matches(".*:[^\\]]*") ? host : host + ":" + DEFAULT_PORT)
                .collect(Collectors.joining(",")));
    if (parts.group("user") != null) {
      config = config.withLogin(decode(parts.group("user")), decode(parts.group("password")));
    }
    var query = new ConnectionString(Objects.requireNonNullElse(parts.group("query"), ""));
    return query.withTls(query.withTimeout(config));
  }

  private RemoteConfig withTimeout(RemoteConfig config) {
    String millis = parameters.get(DEADLINE);
    if (millis == null) {
      return config;
    }
    Checks.argument(millis.matches("\\d{1,12}"), DEADLINE + " must be a number of milliseconds");
    return config.withTimeout(Duration.ofMillis(Long.parseLong(millis)));
  }

  private RemoteConfig withTls(RemoteConfig config) throws IOException {
    if (!isTrue("tls")) {
      for (String name : List.of(CA, CERTIFICATE, KEY, CRL)) {
        Checks.argument(file(name).isEmpty(), name + " contradicts tls=false; remove one of them");
      }
      return config;
    }
    Checks.argument(
        isTrue("tlsVerifyCert"),
        "certificates are always verified; specify the CA or the node's certificate in " + CA);
    Checks.argument(
        file(CERTIFICATE).isPresent() == file(KEY).isPresent(),
        CERTIFICATE + " and " + KEY + " must be given together");
    TlsFiles files = file(CA).map(TlsFiles::trusting).orElseGet(TlsFiles::trustingJvm);
    if (file(CERTIFICATE).isPresent()) {
      files = files.withCertificate(file(CERTIFICATE).orElseThrow(), file(KEY).orElseThrow());
    }
    return config.withTlsFiles(file(CRL).map(files::withRevocationList).orElse(files));
  }

  private Optional<Path> file(String name) {
    return Optional.ofNullable(parameters.get(name)).map(Path::of);
  }

  private boolean isTrue(String name) {
    String value = parameters.getOrDefault(name, "true");
    Checks.argument(value.matches("(?i)true|false"), name + " must be true or false");
    return Boolean.parseBoolean(value);
  }

  /** Decodes percent escapes. A plus sign, and a percent sign that starts no escape, stay. */
  private static String decode(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }
}
