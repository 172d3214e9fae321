package dev.trimaran.raft.core.cluster;

import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Settings;

/** The state shared by all nodes of a test cluster. */
record TestContext(
    Configuration configuration, Settings settings, Retention retention, long seed) {}
