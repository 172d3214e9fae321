package dev.trimaran.rules.canary.io;

/** A type in the io module for other canaries to import. */
public record Files() {}
