package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code DEBUG} returns Redis's digests, and reloads all keys. */
class DebugTest {

  private static final String NOTHING = "0".repeat(40);

  private final EngineHarness harness = new EngineHarness();
  private final EngineHarness.User user = harness.user();

  @BeforeEach
  void allow() {
    harness.engine.settings().fixed("enable-debug-command", "yes");
  }

  private void fill() {
    user.run("SET text hello");
    user.run("SET mortal 12 PXAT 5000000");
    user.run("RPUSH list a 1 b");
    user.run("SADD numbers 3 1 2");
    user.run("SADD words x y");
    user.run("HSET hash f v g 2");
    user.run("ZADD ranks 1.5 a -3 b 0.1 c");
    user.run("SELECT 3");
    user.run("SET text hello");
    user.run("SELECT 0");
  }

  @Test
  void digestsMatchRedis() {
    assertThat(user.run("DEBUG DIGEST")).isEqualTo("+" + NOTHING);
    fill();
    // The digests of redis-server 7.0.15 after the same commands.
    assertThat(user.run("DEBUG DIGEST")).isEqualTo("+b70e8458e95610243fedf0f7af74c0c6d6df7b8c");
    assertThat(user.run("DEBUG DIGEST-VALUE text mortal list numbers words hash ranks nothing"))
        .isEqualTo(
            "*8 +36b23a1456b2dce2c3ed252c456761301dba8060 "
                + "+83df3a94c43338a2db2a05ddb5dbb794b842c619 "
                + "+d5f44352f6226abea9252dad248ef5de0d964396 "
                + "+2a462a3f51a1db89738ebbeef0c47ce1bbc85246 "
                + "+36846f8a92fb6b6b824c73bf468c5bbcf5075ede "
                + "+9dc7e1ed596e8ccab4b91d04b8317fc85b68294a "
                + "+ec2fa982bd820e9e33782371554f74083245489b "
                + "+"
                + NOTHING);
  }

  @Test
  void theDigestDependsOnContentButNotOnSetInsertionOrder() {
    fill();
    String before = user.run("DEBUG DIGEST");
    user.run("SREM numbers 3 1 2");
    user.run("SADD numbers 1 2 3");
    assertThat(user.run("DEBUG DIGEST")).isEqualTo(before);
    user.run("LPUSH list a");
    assertThat(user.run("DEBUG DIGEST")).isNotEqualTo(before);
    user.run("LPOP list");
    user.run("PERSIST mortal");
    assertThat(user.run("DEBUG DIGEST")).isNotEqualTo(before);
  }

  @Test
  void debugReloadPreservesValuesAndExpiryTimes() {
    fill();
    user.run("SOFTEXPIREAT mortal 4000000");
    user.run("HPEXPIREAT hash 3000000 FIELDS 1 f");
    String before = user.run("DEBUG DIGEST");
    int journalled = harness.journalled.size();
    assertThat(user.run("DEBUG RELOAD NOFLUSH MERGE")).isEqualTo("+OK");
    assertThat(user.run("DEBUG DIGEST")).isEqualTo(before);
    assertThat(user.run("PEXPIRETIME mortal")).isEqualTo(":5000000");
    assertThat(user.run("SOFTTTL mortal")).isEqualTo(":3000000");
    assertThat(user.run("HPEXPIRETIME hash FIELDS 1 f")).isEqualTo("*1 :3000000");
    assertThat(harness.journalled).hasSize(journalled);
    assertThat(user.run("DEBUG RELOAD NOSAVE")).startsWith("-ERR DEBUG RELOAD only supports");
  }

  @Test
  void debugReloadAbortsATransactionThatWatchesAKey() {
    fill();
    user.run("WATCH text");
    harness.user().run("DEBUG RELOAD");
    user.run("MULTI");
    user.run("PING");
    assertThat(user.run("EXEC")).isEqualTo("*-1");
  }
}
