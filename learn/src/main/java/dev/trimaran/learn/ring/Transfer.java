package dev.trimaran.learn.ring;

/** An instruction for one member to send a key's data to another member. */
public record Transfer(String from, String to) {}
