package dev.trimaran.learn.ring;

/** One member sends its copy of a key to another. */
public record Transfer(String from, String to) {}
