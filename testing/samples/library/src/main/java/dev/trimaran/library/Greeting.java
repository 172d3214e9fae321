package dev.trimaran.library;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;

/** Keeps a text in a cache. */
final class Greeting {

  private Greeting() {}

  public static void main(String[] args) throws Exception {
    try (Cache<String, String> cache = Cache.start(CacheSettings.ofStrings())) {
      cache.put("greeting", "hello");
      System.out.println("greeting " + cache.get("greeting").orElseThrow());
    }
  }
}
