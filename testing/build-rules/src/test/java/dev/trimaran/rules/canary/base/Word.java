package dev.trimaran.rules.canary.base;

/** A shared type that any package may import, including a subpackage. */
public record Word() {}
