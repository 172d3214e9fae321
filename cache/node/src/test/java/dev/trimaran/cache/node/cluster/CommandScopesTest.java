package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.routing.CommandScopes;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of scopes matches the commands that a cluster node has. */
final class CommandScopesTest {

  private static final int MAX_ARITY = 12;

  @Test
  void everyCommandHasAScopeAndEveryRowNamesACommand() {
    Scenario scenario = new Scenario(1);
    SimulatedClient client = scenario.at(scenario.primary(""));
    String reply = scenario.ask(client, "COMMAND LIST");
    List<String> names = List.of(reply.substring(1, reply.length() - 1).split(", ", -1));
    assertThat(names).containsAll(CommandScopes.listedNames());

    RoutedEngine engine = client.cache.node.parts().engine().routed();
    List<String> missing = new ArrayList<>();
    for (String name : names) {
      // A container such as CLIENT is not a command by itself.
      if (names.stream().noneMatch(each -> each.startsWith(name + "|"))
          && CommandScopes.of(find(engine, name), Session.Port.PLAIN) == null) {
        missing.add(name);
      }
    }
    assertThat(missing).as("commands to add to CommandScopes").isEmpty();
  }

  private static CommandSpec find(RoutedEngine engine, String name) {
    for (int extra = 0; extra < MAX_ARITY; extra++) {
      CommandSpec spec =
          engine.find(
              Arguments.of(
                  Stream.concat(
                          Arrays.stream(name.split("\\|", -1)),
                          Stream.generate(() -> "1").limit(extra))
                      .toArray(String[]::new)));
      if (spec != null) {
        return spec;
      }
    }
    throw new AssertionError("no request runs " + name);
  }
}
