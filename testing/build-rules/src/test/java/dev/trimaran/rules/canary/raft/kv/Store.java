package dev.trimaran.rules.canary.raft.kv;

/** A type in the raft.kv module for other canaries to import. */
public record Store() {}
