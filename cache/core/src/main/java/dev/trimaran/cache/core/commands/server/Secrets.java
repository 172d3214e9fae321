package dev.trimaran.cache.core.commands.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Word;
import java.util.BitSet;
import java.util.Locale;
import java.util.Set;

/**
 * Redacts the user names and passwords in a request before the request appears in the output of
 * {@code MONITOR} or in the slow log.
 */
public final class Secrets {

  private static final byte[] HIDDEN = "(redacted)".getBytes(US_ASCII);
  private static final Word AUTH = Word.of("AUTH");
  private static final Word SETNAME = Word.of("SETNAME");
  private static final Set<String> SECRET_PARAMETERS =
      Set.of(
          "requirepass",
          "masterauth",
          "masteruser",
          "tls-key-file-pass",
          "tls-client-key-file-pass");

  private Secrets() {}

  /**
   * Returns a redacted copy of the request, or the request itself if its command has no secrets.
   */
  public static Arguments redacted(CommandSpec spec, Arguments request) {
    BitSet secret = new BitSet();
    switch (spec.name()) {
      case "auth" -> secret.set(1, request.count());
      case "acl|setuser" -> secret.set(2, request.count());
      case "config|set" -> parameters(request, secret);
      case "hello" -> hello(request, secret);
      default -> {
        return request;
      }
    }
    byte[][] parts = new byte[request.count()][];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = secret.get(i) ? HIDDEN : request.copy(i);
    }
    return Arguments.of(parts);
  }

  private static void parameters(Arguments request, BitSet secret) {
    for (int i = 2; i < request.count(); i += 2) {
      if (SECRET_PARAMETERS.contains(request.text(i).toLowerCase(Locale.ROOT))) {
        secret.set(i + 1);
      }
    }
  }

  private static void hello(Arguments request, BitSet secret) {
    for (int i = 2; i < request.count(); i++) {
      if (request.is(i, AUTH)) {
        secret.set(i + 1, i + 3);
        i += 2;
      } else if (request.is(i, SETNAME)) {
        i++; // Skip the client name, which could itself be "AUTH".
      }
    }
  }
}
