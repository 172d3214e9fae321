package dev.trimaran.events.node.api;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test of persistent subscriptions a new node and its clients. */
abstract class GroupsCase {

  GroupClients groups;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    groups = new GroupClients(directory);
  }

  @AfterEach
  void stop() {
    groups.close();
  }
}
