package dev.trimaran.events.node.model;

import io.grpc.Context;

/** Gives services access to the name of the current caller. */
public final class Caller {

  /** The user's name; empty for a caller without credentials. */
  public static final Context.Key<String> NAME = Context.keyWithDefault("caller", "");

  private Caller() {}
}
