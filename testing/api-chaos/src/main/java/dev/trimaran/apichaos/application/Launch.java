package dev.trimaran.apichaos.application;

import dev.trimaran.apichaos.check.Guarantee;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/**
 * The settings of one application, which it receives as JSON after {@link #FLAG}.
 *
 * @param embedded whether the application starts a member
 * @param endpoints the client addresses of the key-value store, in the order of the nodes
 * @param directory the directory for the history
 * @param planted the guarantees that the application breaks on purpose
 */
public record Launch(
    String name,
    boolean embedded,
    List<String> endpoints,
    int proxyPort,
    String cacheAddresses,
    String directory,
    long seed,
    Set<Guarantee> planted) {

  static final String FLAG = "--application";

  public List<String> flags() {
    return List.of(FLAG, JsonMapper.shared().writeValueAsString(this));
  }
}
