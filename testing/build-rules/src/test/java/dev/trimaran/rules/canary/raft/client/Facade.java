package dev.trimaran.rules.canary.raft.client;

/** A type for a subpackage to import. */
public record Facade() {}
