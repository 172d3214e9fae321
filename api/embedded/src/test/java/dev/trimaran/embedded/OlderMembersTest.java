package dev.trimaran.embedded;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** Repeats the tests with the members of the releases between 0.4.0 and the last release. */
@Tag("older-releases")
class OlderMembersTest extends ReleasedMemberTest {

  OlderMembersTest(String release) {
    super(release);
  }

  static List<String> releases() {
    return List.of("89e8945", "2b22e38", "f93007c");
  }
}
