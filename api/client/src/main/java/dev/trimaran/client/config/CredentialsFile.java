package dev.trimaran.client.config;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.base.file.TextInput;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The TLS files and the logins for all systems of a cluster, from a file of {@code name = value}
 * lines. The format is described in docs/reference/cli-usage.md. An error never quotes a malformed
 * line, because the line may contain a password.
 */
public final class CredentialsFile {

  private static final Pattern NAME =
      Pattern.compile(
          "tls(-ca|-cert|-key|-crl)?|(kv|events|cache)-(user|password|password-file|tls-ca)");
  private static final String NAMES =
      "the settings are tls, tls-ca, tls-cert, tls-key and tls-crl, and SYSTEM-user, SYSTEM-password,"
          + " SYSTEM-password-file and SYSTEM-tls-ca, where SYSTEM is kv, events or cache";

  private record Setting(int line, String name, String value) {}

  private final Path file;
  private final Consumer<String> doubts;
  private final Map<String, Setting> settings = new HashMap<>();

  private CredentialsFile(Path file, Consumer<String> doubts) {
    this.doubts = doubts;
    this.file = file;
  }

  /**
   * Returns the credentials of all three systems. The file is read once, so it may be a pipe.
   *
   * @throws TrimaranException if the file is unreadable or invalid
   */
  public static Map<Service, Credentials> read(Path file) {
    return read(file, doubt -> LoggerFactory.getLogger(CredentialsFile.class).warn("{}", doubt));
  }

  /**
   * Like {@link #read(Path)}, but passes on the description of each user name or password that
   * looks like a mistake. Such a value is used as it is, because it may be right.
   */
  public static Map<Service, Credentials> read(Path file, Consumer<String> doubts) {
    var parsed = new CredentialsFile(file, doubts);
    try {
      List<String> lines = TextInput.lines(file);
      for (int i = 0; i < lines.size(); i++) {
        parsed.parse(i + 1, lines.get(i).strip());
      }
    } catch (IOException e) {
      throw invalid("cannot read the credentials: " + Failures.describe(e), "");
    }
    if (parsed.settings.isEmpty()) {
      throw invalid(file + " contains no settings", NAMES);
    }
    return Stream.of(Service.values())
        .collect(Collectors.toUnmodifiableMap(service -> service, parsed::credentials));
  }

  private void parse(int line, String text) {
    if (text.isEmpty() || text.startsWith("#")) {
      return;
    }
    String[] parts = text.split("\\h*=\\h*", 2);
    if (parts.length < 2) {
      throw invalid(
          line, "it is not name = value", "write one setting per line, as in tls-ca = ca.crt");
    }
    String name = parts[0];
    if (!NAME.matcher(name).matches()) {
      throw invalid(line, "the setting is unknown", NAMES);
    }
    String value = parts[1];
    if (value.matches("([\"']).*\\1")) {
      value = value.substring(1, value.length() - 1);
    } else if (value.matches("[\"'#].*|.*\\s#.*")) {
      throw invalid(
          line,
          name + " has a comment or an unmatched quote",
          "put a comment on its own line, or enclose the whole value in quotes");
    } else if (name.endsWith("-user") || name.endsWith("-password")) {
      doubt(line, name, value, "remove that, or enclose the value in \"...\" if it is intended");
    }
    if (value.isEmpty()) {
      throw invalid(line, name + " has no value", "add the value, or remove the line");
    }
    Setting earlier = settings.put(name, new Setting(line, name, value));
    if (earlier != null) {
      throw invalid(
          line, name + " is already set in line " + earlier.line(), "remove one of the lines");
    }
  }

  /** Reports what word processors, web pages and the comments of INI files add to a value. */
  private void doubt(int line, String subject, String value, String advice) {
    String oddity;
    if (value.matches("(?s)(.*\\h)?;.*")) {
      oddity = "includes a ';' and the text after it, which is not a comment";
    } else if (value.matches("(?s)[\\p{Z}\\p{Cf}].*|.*[\\p{Z}\\p{Cf}]")) {
      oddity = "starts or ends with an invisible character, such as a no-break space";
    } else if (value.matches("(?s)[\\p{Pi}\\p{Pf}\\u201a\\u201e].*|.*[\\p{Pi}\\p{Pf}]")) {
      oddity = "includes typographic quotes";
    } else {
      return;
    }
    doubts.accept("line %s of %s: %s %s; %s".formatted(line, file, subject, oddity, advice));
  }

  private Credentials credentials(Service service) {
    String user = service.key() + "-user";
    String password = service.key() + "-password";
    Optional<Setting> passwordFile = setting(password + "-file");
    if (passwordFile.isPresent() && settings.containsKey(password)) {
      throw invalid(passwordFile.get().line(), password + " is set too", "remove one of the lines");
    }
    if (service != Service.CACHE) { // Only the cache has a default user.
      require(password, user);
      require(password + "-file", user);
    }
    if (passwordFile.isEmpty()) {
      require(user, password);
    }
    return new Credentials(
        tls(service), value(user), passwordFile.map(this::password).orElse(value(password)));
  }

  private Optional<ClientTls> tls(Service service) {
    require("tls-cert", "tls-key");
    require("tls-key", "tls-cert");
    var files =
        new ClientTls(
            path(service.key() + "-tls-ca").or(() -> path("tls-ca")),
            path("tls-cert").map(own -> new ClientTls.Identity(own, path("tls-key").orElseThrow())),
            path("tls-crl"));
    Setting enabled = settings.get("tls");
    if (enabled != null && !enabled.value().equalsIgnoreCase("true")) {
      throw invalid(
          enabled.line(), "tls can only be true", "for clear text, remove all TLS settings");
    }
    return enabled == null && files.equals(ClientTls.DEFAULT)
        ? Optional.empty()
        : Optional.of(files);
  }

  private void require(String name, String needed) {
    Setting given = settings.get(name);
    if (given != null && !settings.containsKey(needed)) {
      throw invalid(given.line(), name + " needs " + needed, "add it, or remove the line");
    }
  }

  private Optional<Setting> setting(String name) {
    return Optional.ofNullable(settings.get(name));
  }

  private String value(String name) {
    return setting(name).map(Setting::value).orElse("");
  }

  private Optional<Path> path(String name) {
    return setting(name).map(this::resolve);
  }

  private Path resolve(Setting setting) {
    Path path = file.resolveSibling(HomePaths.of(setting.value()));
    if (!Files.exists(path)) {
      throw invalid(
          setting.line(),
          setting.name() + " names a file that does not exist",
          "a relative path starts at " + file.toAbsolutePath().getParent());
    }
    return path;
  }

  private String password(Setting setting) {
    try {
      String password = TextInput.passwordLine(resolve(setting)).strip();
      doubt(setting.line(), "the password in " + setting.value(), password, "check that file");
      return password;
    } catch (IOException e) {
      throw invalid(
          setting.line(), Failures.describe(e), "name a file whose first line is the password");
    }
  }

  private TrimaranException invalid(int line, String problem, String hint) {
    return invalid("line " + line + " of " + file + ": " + problem, hint);
  }

  private static TrimaranException invalid(String message, String hint) {
    return TrimaranException.invalid("BAD_CREDENTIALS", message, hint);
  }
}
