package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.core.commands.script.LibraryPayload;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import java.nio.charset.StandardCharsets;

/**
 * Rejects a function library that a node of release 0.2.0 could not load. Every node loads all
 * libraries together, so such a library would take the others with it at that node's next start.
 * The check comes before the command runs, because the append log must stay readable as well.
 */
final class ReleaseGate {

  private ReleaseGate() {}

  static boolean rejects(Arguments request, OwnershipTable table) {
    return request.count() > 2
        && request.text(0).equalsIgnoreCase("function")
        && table.nodes().values().stream().anyMatch(ReleaseGate::lacksServerName)
        && needsServerName(request);
  }

  private static boolean needsServerName(Arguments request) {
    if (request.text(1).equalsIgnoreCase("load")) {
      return usesServerName(request.text(request.count() - 1));
    }
    try {
      return request.text(1).equalsIgnoreCase("restore")
          && LibraryPayload.codes(request.copy(2)).stream()
              .anyMatch(code -> usesServerName(new String(code, StandardCharsets.UTF_8)));
    } catch (CommandException e) {
      return false; // The command itself reports the corrupt payload.
    }
  }

  private static boolean lacksServerName(NodeEntry node) {
    return node.state() != NodeEntry.State.LOST
        && node.facts().release() < NodeFacts.RELEASE_WITH_SERVER_NAME;
  }

  /**
   * Whether Lua code has a variable called {@code server}, outside comments and strings. A local
   * variable counts too, which errs on the safe side.
   */
  static boolean usesServerName(String code) {
    int at = code.startsWith("#!") ? after(code, "\n", 0) : 0;
    while (at < code.length()) {
      int end = endOfToken(code, at);
      boolean isField = at > 0 && ".:".indexOf(code.charAt(at - 1)) >= 0;
      if (!isField && code.substring(at, end).equals("server")) {
        return true;
      }
      at = end;
    }
    return false;
  }

  private static int endOfToken(String code, int start) {
    boolean isComment = code.startsWith("--", start);
    int bracket = isComment ? start + 2 : start;
    int level = 0;
    while (code.startsWith("[", bracket) && code.startsWith("=", bracket + 1 + level)) {
      level++;
    }
    if (code.startsWith("[", bracket) && code.startsWith("[", bracket + 1 + level)) {
      return after(code, "]" + "=".repeat(level) + "]", bracket);
    }
    if (isComment) {
      return after(code, "\n", start);
    }
    char first = code.charAt(start);
    int end = start + 1;
    if (first == '"' || first == '\'') {
      while (end < code.length() && code.charAt(end) != first) {
        end += code.charAt(end) == '\\' ? 2 : 1;
      }
      return Math.min(end + 1, code.length());
    }
    while (isOfName(first) && end < code.length() && isOfName(code.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isOfName(char sign) {
    return sign == '_' || Character.isLetterOrDigit(sign);
  }

  private static int after(String code, String terminator, int from) {
    int found = code.indexOf(terminator, from);
    return found < 0 ? code.length() : found + terminator.length();
  }
}
