package dev.trimaran.events.node.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.group.ConsumerStrategy;
import dev.trimaran.events.core.group.GroupSettings;
import dev.trimaran.events.core.model.CommandVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A node of release 0.1.0 may become the leader, and stops all groups if it rejects one definition.
 */
final class GroupDocumentsTest {

  private static final GroupKey KEY = new GroupKey("$all", "g");

  @Test
  void theStoredMinCheckpointCountIsCappedAtTheMaximum() {
    var settings =
        new GroupSettings(
            false, 0, false, 0, 0, 500, 20, 500, 0, 10, 1, 0, ConsumerStrategy.ROUND_ROBIN);
    List<GroupDefinition> groups =
        List.of(new GroupDefinition(KEY, settings, "0", GroupFilter.ALL));
    byte[] stored = GroupDocuments.configuration(groups);
    assertThat(new String(stored, UTF_8)).contains("\"minCheckpointCount\":1,");
    assertThat(GroupDocuments.definitions(stored)).isEqualTo(groups);
    String earlier = new String(stored, UTF_8).replace("\"requestedMinCheckpointCount\":10,", "");
    assertThat(
            GroupDocuments.definitions(earlier.getBytes(UTF_8))
                .getFirst()
                .settings()
                .minCheckpointCount())
        .isEqualTo(1);
  }

  private static int minVersion(String expression) {
    var filter = new GroupFilter.Regex(EventFilter.Subject.TYPE, expression);
    return GroupDocuments.minVersion(
        new GroupDefinition(KEY, GroupSettings.defaults(), "0", filter));
  }

  @Test
  void expressionsBeyondRe2NeedALaterRelease() {
    assertThat(minVersion("^[^$].*")).isEqualTo(CommandVersion.FIRST);
    for (String expression :
        List.of("^(?!\\$)", "(?<!-test)$", "a(?#comment)", "\\u0041", "a\\Z")) {
      assertThat(minVersion(expression))
          .as(expression)
          .isEqualTo(CommandVersion.IDS_BEHIND_EXPECTED);
    }
  }
}
