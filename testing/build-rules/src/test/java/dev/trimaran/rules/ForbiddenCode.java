package dev.trimaran.rules;

import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Libraries do not act as programs, tools connect through the client layer, and cores take no lock.
 */
final class ForbiddenCode implements SourceRule {

  private static final List<String> LIBRARIES =
      List.of(
          "platform",
          "api",
          "operations",
          "testing/linearizability",
          "raft",
          "cache",
          "event-sourcing");
  private static final List<String> CORES =
      List.of("raft/core", "cache/core", "cache/cluster", "event-sourcing/core");

  private static final Pattern PROGRAM = Pattern.compile("System\\.exit|picocli\\.CommandLine");
  private static final Pattern CONNECTION =
      Pattern.compile("\\w*ChannelBuilder\\w*|SSLContext|HttpClient|openConnection");

  @Override
  public List<String> violations(SourceFile file) {
    boolean library = !file.isTest() && LIBRARIES.stream().anyMatch(file::isIn);
    boolean core = !file.isTest() && CORES.stream().anyMatch(file::isIn);
    boolean tool = !file.isTest() && (file.isIn("cli") || file.isIn("operations"));
    List<String> found = new ArrayList<>();
    new TreeScanner<Void, Void>() {
      @Override
      public Void visitMemberSelect(MemberSelectTree select, Void nothing) {
        String name = select.toString();
        if (library
            && (name.equals("System.out")
                || name.equals("System.err")
                || name.endsWith(".printStackTrace"))) {
          found.add("%s: a library prints: %s".formatted(file.at(select), name));
        }
        if (library && PROGRAM.matcher(name).matches()) {
          found.add("%s: a library acts as a program: %s".formatted(file.at(select), name));
        }
        if (tool && CONNECTION.matcher(select.getIdentifier()).matches()) {
          found.add(
              "%s: connect through api/client instead of %s".formatted(file.at(select), name));
        }
        return super.visitMemberSelect(select, nothing);
      }

      @Override
      public Void visitSynchronized(SynchronizedTree block, Void nothing) {
        if (core) {
          found.add("%s: a core takes a lock".formatted(file.at(block)));
        }
        return super.visitSynchronized(block, nothing);
      }
    }.scan(file.unit(), null);
    return found;
  }
}
