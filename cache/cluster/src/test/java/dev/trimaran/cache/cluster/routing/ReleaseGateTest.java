package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseGateTest {

  private static OwnershipTable join(OwnershipTable table, int release) {
    var facts = new NodeFacts("n1", "", "", "", "", 1, true, release);
    var shape = new ClusterShape(new Slots(1), 1, 1);
    return table.apply(new TableCommand.Join(facts, release, table.previousRun(facts), shape));
  }

  @Test
  void aLibraryThatUsesTheServerGlobalRequiresAllNodesToBeUpgraded() {
    var valkey = Arguments.of("FUNCTION", "load", "REPLACE", "#!lua name=a\nserver.log()");
    var redis = Arguments.of("FUNCTION", "LOAD", "#!lua name=server\nredis.log()");
    OwnershipTable mixed = join(OwnershipTable.EMPTY, 1);
    assertThat(ReleaseGate.rejects(valkey, mixed)).isTrue();
    assertThat(ReleaseGate.rejects(redis, mixed)).isFalse();
    assertThat(ReleaseGate.rejects(valkey, join(mixed, NodeFacts.RELEASE))).isFalse();
  }

  @Test
  void aRestoredLibraryIsCheckedLikeALoadedOne() {
    OwnershipTable mixed = join(OwnershipTable.EMPTY, 1);
    assertThat(ReleaseGate.rejects(restore("redis.log()", "server.log()"), mixed)).isTrue();
    assertThat(ReleaseGate.rejects(restore("redis.log()"), mixed)).isFalse();
    assertThat(ReleaseGate.rejects(Arguments.of("FUNCTION", "RESTORE", "server"), mixed)).isFalse();
  }

  private static Arguments restore(String... codes) {
    RdbOutput payload = new RdbOutput();
    for (String code : codes) {
      payload.library(code.getBytes(UTF_8));
    }
    return Arguments.of("FUNCTION".getBytes(UTF_8), "RESTORE".getBytes(UTF_8), payload.finish());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "server.f()",
        "local s = server",
        "-- it's\nserver.f()",
        "f('\\\\', [[']], server)"
      })
  void detectsTheServerGlobalInLuaCode(String code) {
    assertThat(ReleaseGate.usesServerName(code)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-- the server",
        "--[==[ ]] \n server ]==]",
        "f('\\' server', \"server\", [[server]])",
        "servers = a.server + my_server",
        "'server\\"
      })
  void ignoresTheWordServerInCommentsStringsAndOtherNames(String code) {
    assertThat(ReleaseGate.usesServerName(code)).isFalse();
  }
}
