package dev.trimaran.events.node.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.group.ConsumerStrategy;
import dev.trimaran.events.core.group.GroupSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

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
}
