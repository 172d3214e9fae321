package dev.trimaran.events.embedded.released;

import org.junit.jupiter.api.Tag;

/** Repeats the tests with a database of release 0.7.0, which has version 4 of the functions. */
@Tag("older-releases")
class OlderDeploymentIT extends ReleasedDeploymentIT {

  @Override
  String release() {
    return "f93007c";
  }
}
