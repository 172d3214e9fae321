package dev.trimaran.cache.core.model;

/**
 * The Redis version that the cache reports. Clients choose commands by this version, so it is the
 * highest release whose commands the cache has, apart from replication and cluster management.
 * Redis 8 includes JSON, search and vector sets, which are unsupported.
 */
public final class RedisVersion {

  public static final String TEXT = "7.4.0";

  /** The version with one byte for each of its three parts, as scripts see it. */
  public static final int NUMBER = 0x07_04_00;

  private RedisVersion() {}
}
