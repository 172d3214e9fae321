package dev.trimaran.cache.core.commands.acl;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.protocol.session.Identity;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** An ACL user with its passwords and permissions. */
public final class User implements Identity {

  private static final String NO_SUCH_PASSWORD =
      "The password you are trying to remove from the user does not exist";

  private final String name;
  private final CommandTable table;
  private final Set<String> hashes = new LinkedHashSet<>();
  private final List<Selector> selectors = new ArrayList<>();
  private Selector root;
  private boolean enabled;
  private boolean noPassword;
  private boolean unrestricted;

  /** Creates a user without permissions or passwords. */
  User(String name, CommandTable table) {
    this.name = name;
    this.table = table;
    root = new Selector(table);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public boolean isUnrestricted() {
    return unrestricted;
  }

  @Override
  public boolean mayReadAllKeys(String command) {
    return root.mayReadAllKeys(command)
        || selectors.stream().anyMatch(selector -> selector.mayReadAllKeys(command));
  }

  /** Returns whether this user may subscribe to the channel or channel pattern. */
  public boolean maySubscribe(byte[] channel, boolean pattern) {
    return root.allowsChannel(channel, pattern)
        || selectors.stream().anyMatch(selector -> selector.allowsChannel(channel, pattern));
  }

  /**
   * Returns whether this user may subscribe to every channel that {@code other} may subscribe to.
   */
  boolean maySubscribeToAllOf(User other) {
    return Stream.concat(Stream.of(other.root), other.selectors.stream())
        .flatMap(selector -> selector.channels().stream())
        .allMatch(channel -> maySubscribe(channel.getBytes(StandardCharsets.UTF_8), true));
  }

  boolean enabled() {
    return enabled;
  }

  boolean noPassword() {
    return noPassword;
  }

  Set<String> hashes() {
    return hashes;
  }

  Selector root() {
    return root;
  }

  /**
   * Returns the user's additional sets of permissions, which Redis calls selectors. A request is
   * allowed if the user's main set of permissions ({@link #root()}) or any selector allows it.
   */
  List<Selector> selectors() {
    return selectors;
  }

  User copy() {
    User copy = new User(name, table);
    copy.copyFrom(this);
    return copy;
  }

  void copyFrom(User other) {
    hashes.clear();
    hashes.addAll(other.hashes);
    selectors.clear();
    other.selectors.forEach(selector -> selectors.add(selector.copy()));
    root = other.root.copy();
    enabled = other.enabled;
    noPassword = other.noPassword;
    unrestricted = other.unrestricted;
  }

  /**
   * Returns whether the password authenticates this user. A disabled user accepts no password, and
   * an enabled user with the {@code nopass} rule accepts any password.
   */
  boolean accepts(byte[] password) {
    if (!enabled) {
      return false;
    }
    byte[] hash = Digests.sha256Hex(password).getBytes(StandardCharsets.US_ASCII);
    boolean found = noPassword;
    for (String each : hashes) {
      found |= MessageDigest.isEqual(each.getBytes(StandardCharsets.US_ASCII), hash);
    }
    return found;
  }

  /**
   * Applies a rule in the syntax of {@code ACL SETUSER}.
   *
   * @throws IllegalArgumentException if the rule is invalid
   */
  void apply(String rule) {
    switch (rule.toLowerCase(Locale.ROOT)) {
      case "on" -> enabled = true;
      case "off" -> enabled = false;
      case "nopass" -> {
        noPassword = true;
        hashes.clear();
      }
      case "resetpass" -> {
        noPassword = false;
        hashes.clear();
      }
      case "sanitize-payload", "skip-sanitize-payload" -> {}
      case "clearselectors" -> selectors.clear();
      case "reset" -> copyFrom(new User(name, table));
      default -> applyOther(rule);
    }
    unrestricted = root.isUnrestricted();
  }

  private void applyOther(String rule) {
    if (rule.startsWith("(") && rule.endsWith(")")) {
      Selector selector = new Selector(table);
      for (String each : rule.substring(1, rule.length() - 1).strip().split(" +")) {
        selector.apply(each);
      }
      selectors.add(selector);
    } else if (rule.startsWith(">")) {
      password(Digests.sha256Hex(rule.substring(1).getBytes(StandardCharsets.UTF_8)));
    } else if (rule.startsWith("#")) {
      password(validateHash(rule.substring(1)));
    } else if (rule.startsWith("<")) {
      removePassword(Digests.sha256Hex(rule.substring(1).getBytes(StandardCharsets.UTF_8)));
    } else if (rule.startsWith("!")) {
      removePassword(validateHash(rule.substring(1)));
    } else {
      root.apply(rule);
    }
  }

  void password(String hash) {
    hashes.add(hash);
    noPassword = false;
  }

  private void removePassword(String hash) {
    if (!hashes.remove(hash)) {
      throw new IllegalArgumentException(NO_SUCH_PASSWORD);
    }
  }

  private static String validateHash(String hash) {
    if (hash.length() != 64 || !hash.chars().allMatch(User::isHex)) {
      throw new IllegalArgumentException(
          "The password hash must be exactly 64 characters and contain only lowercase"
              + " hexadecimal characters");
    }
    return hash;
  }

  private static boolean isHex(int letter) {
    return (letter >= '0' && letter <= '9') || (letter >= 'a' && letter <= 'f');
  }

  /** Formats this user for {@code ACL LIST}. */
  String text() {
    StringBuilder text = new StringBuilder("user ").append(name);
    text.append(enabled ? " on" : " off");
    text.append(noPassword ? " nopass" : "");
    hashes.forEach(hash -> text.append(" #").append(hash));
    text.append(' ').append(root.text());
    selectors.forEach(selector -> text.append(" (").append(selector.text()).append(')'));
    return text.toString();
  }

  /** Returns the approximate memory of this user. */
  long bytes() {
    return Selector.textBytes(name)
        + hashes.stream().mapToLong(Selector::textBytes).sum()
        + root.bytes()
        + selectors.stream().mapToLong(Selector::bytes).sum();
  }
}
