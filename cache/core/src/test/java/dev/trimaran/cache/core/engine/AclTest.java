package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users and permissions behave as in redis-server 7.0.15. */
final class AclTest {

  private static final String HASH =
      "30c952fab122c3f9759f02a6d95c3758b246b4fee239957b2d4fee46e26170c4";

  private final EngineHarness harness = new EngineHarness();
  private final EngineHarness.User admin = harness.user();

  @BeforeEach
  void bobMayRead() {
    assertThat(admin.run("ACL SETUSER bob on >pw ~a* +get +set &ch* -@dangerous")).isEqualTo("+OK");
  }

  @Test
  void aPasswordIsKeptAsItsHash() {
    assertThat(admin.run("ACL LIST"))
        .contains("user bob on #" + HASH + " ~a* resetchannels &ch* -@all +get +set");
  }

  @Test
  void enforcesCommandAndKeyPermissionsAndLogsDenials() {
    EngineHarness.User bob = harness.user();
    assertThat(bob.run("AUTH bob pw")).isEqualTo("+OK");
    assertThat(bob.run("SET a 1")).isEqualTo("+OK");
    assertThat(bob.run("GET b"))
        .isEqualTo(
            "-NOPERM this user has no permissions to access one of the keys used as"
                + " arguments");
    assertThat(bob.run("DEL a"))
        .isEqualTo("-NOPERM this user has no permissions to run the 'del' command");
    assertThat(bob.run("ACL LIST"))
        .isEqualTo("-NOPERM this user has no permissions to run the 'acl|list' command");
    assertThat(admin.run("ACL LOG 1")).contains("$8 acl|list").contains("$3 bob");
  }

  @Test
  void aDeniedCommandAbortsTheTransaction() {
    EngineHarness.User bob = harness.user();
    admin.run("ACL SETUSER bob +multi +exec");
    bob.run("AUTH bob pw");
    bob.run("MULTI");
    assertThat(bob.run("GET b")).startsWith("-NOPERM");
    assertThat(bob.run("EXEC")).startsWith("-EXECABORT");
  }

  @Test
  void selectorsAddToTheRootPermissions() {
    admin.run("ACL SETUSER bob (+get ~x) %R~r*");
    assertThat(admin.run("ACL DRYRUN bob GET x")).isEqualTo("+OK");
    assertThat(admin.run("ACL DRYRUN bob GET r1")).isEqualTo("+OK");
    assertThat(admin.run("ACL DRYRUN bob SET r1 1"))
        .endsWith("This user has no permissions to access the 'r1' key");
    assertThat(admin.run("ACL DRYRUN bob DEL b"))
        .endsWith("This user has no permissions to run the 'del' command");
    assertThat(admin.run("ACL LIST"))
        .contains("~a* %R~r* resetchannels &ch* -@all +get +set (~x resetchannels -@all +get)");
  }

  @Test
  void rejectsInvalidRulesAndDeletionOfTheDefaultUser() {
    assertThat(admin.run("ACL SETUSER bob foo"))
        .isEqualTo("-ERR Error in ACL SETUSER modifier 'foo': Syntax error");
    assertThat(admin.run("ACL SETUSER bob +foo"))
        .isEqualTo(
            "-ERR Error in ACL SETUSER modifier '+foo': Unknown command or category name in ACL");
    assertThat(admin.run("ACL SETUSER bob <no"))
        .endsWith("The password you are trying to remove from the user does not exist");
    assertThat(admin.run("ACL DELUSER default"))
        .isEqualTo("-ERR The 'default' user cannot be removed");
  }

  @Test
  void subcommandsAreGrantedAndRevokedIndividually() {
    admin.run("ACL SETUSER bob allcommands -config -config|get +config|get");
    assertThat(admin.run("ACL GETUSER bob")).contains("+@all -config +config|get");
    assertThat(admin.run("ACL DRYRUN bob CONFIG GET save")).isEqualTo("+OK");
    assertThat(admin.run("ACL DRYRUN bob CONFIG SET save x")).contains("no permissions to run");
  }

  @Test
  void deletingAUserDisconnectsItsClients() {
    EngineHarness.User bob = harness.user();
    bob.run("AUTH bob pw");
    assertThat(admin.run("ACL DELUSER bob nobody")).isEqualTo(":1");
    assertThat(bob.closed).isTrue();
  }

  @Test
  void readAndWritePermissionsOnKeysAreCheckedSeparately() {
    admin.run("ACL SETUSER w on nopass %W~w:* %R~r:* +@all");
    EngineHarness.User writer = harness.user();
    writer.run("AUTH w x");
    for (String request :
        new String[] {
          "SET w:s 1",
          "LPUSH w:l a",
          "HSET w:h f v",
          "SADD w:t a",
          "ZADD w:z 1 a",
          "EXPIRE w:s 10",
          "EXISTS w:s",
          "COPY r:a w:b",
          "SINTERSTORE w:b r:a",
          "ZUNIONSTORE w:b 1 r:a",
          "SORT r:a",
          "SORT r:a STORE w:b",
          "BITFIELD r:a GET u8 0"
        }) {
      assertThat(writer.run(request)).as(request).doesNotStartWith("-");
    }
    for (String request :
        new String[] {
          "GET w:s",
          "SET w:s 1 GET",
          "INCR w:s",
          "LMOVE w:l w:l LEFT LEFT",
          "COPY w:s w:b",
          "SORT r:a STORE r:b",
          "SORT r:a STORE r:b LIMIT 0 1",
          "BITFIELD r:a SET u8 0 1",
          "PFMERGE r:a"
        }) {
      assertThat(writer.run(request)).as(request).startsWith("-NOPERM");
    }
  }

  @Test
  void sortPatternsRequireReadPermissionOnAllKeys() {
    admin.run("ACL SETUSER bob +sort");
    EngineHarness.User bob = harness.user();
    bob.run("AUTH bob pw");
    assertThat(bob.run("SORT a GET b*"))
        .isEqualTo("-ERR GET option of SORT denied due to insufficient ACL permissions.");
    assertThat(bob.run("SORT a BY b*"))
        .isEqualTo("-ERR BY option of SORT denied due to insufficient ACL permissions.");
    assertThat(bob.run("SORT a BY nosort")).isEqualTo("*0");
    admin.run("ACL SETUSER bob %R~*");
    assertThat(bob.run("SORT a GET b*")).isEqualTo("*0");
  }

  @Test
  void aReadOnlyOrWriteOnlyStarDoesNotCoverTheEmptyKey() {
    admin.run("ACL SETUSER bob resetkeys %R~*");
    assertThat(admin.run("ACL DRYRUN bob GET x")).isEqualTo("+OK");
    assertThat(admin.run("ACL DRYRUN bob GET ")).endsWith("access the '' key");
    admin.run("ACL SETUSER bob resetkeys %W~*");
    assertThat(admin.run("ACL DRYRUN bob SET  1")).endsWith("access the '' key");
    admin.run("ACL SETUSER bob resetkeys ~*");
    assertThat(admin.run("ACL DRYRUN bob SET  1")).isEqualTo("+OK");
  }

  @Test
  void aReadWriteCommandNeedsBothPermissionsFromOnePattern() {
    admin.run("ACL SETUSER bob +incr %R~n* %W~n1* %R~m %W~m");
    assertThat(admin.run("ACL DRYRUN bob INCR n1")).endsWith("access the 'n1' key");
    assertThat(admin.run("ACL DRYRUN bob INCR m")).isEqualTo("+OK");
    assertThat(admin.run("ACL LIST")).contains("~a* %R~n* %W~n1* ~m ");
  }

  @Test
  void aRuleCanRestrictACommandToAGivenFirstArgument() {
    admin.run("ACL SETUSER a +select|0 +SET|X ~*");
    assertThat(admin.run("ACL GETUSER a")).contains("-@all +select|0 +set|x");
    assertThat(admin.run("ACL DRYRUN a SELECT 0")).isEqualTo("+OK");
    assertThat(admin.run("ACL DRYRUN a SET x y")).isEqualTo("+OK");
    assertThat(admin.run("ACL DRYRUN a SELECT 1")).contains("no permissions to run");
    admin.run("ACL SETUSER a +select");
    assertThat(admin.run("ACL GETUSER a")).contains("-@all +set|x +select");
    assertThat(admin.run("ACL DRYRUN a SELECT 1")).isEqualTo("+OK");
    admin.run("ACL SETUSER a -select -set");
    assertThat(admin.run("ACL DRYRUN a SET x y")).contains("no permissions to run");
    assertThat(admin.run("ACL SETUSER a -set|x"))
        .endsWith("Unknown command or category name in ACL");
    assertThat(admin.run("ACL SETUSER a +set|")).endsWith("Syntax error");
    assertThat(admin.run("ACL SETUSER a +config|foo"))
        .endsWith("Unknown command or category name in ACL");
  }

  @Test
  void lastSaveAndSortAreInTheDangerousCategory() {
    admin.run("ACL SETUSER a +@all -@dangerous ~*");
    for (String request : new String[] {"LASTSAVE", "ROLE", "SORT a", "SORT_RO a"}) {
      assertThat(admin.run("ACL DRYRUN a " + request)).contains("no permissions to run");
    }
  }

  @Test
  void monitorIsRefusedInsideATransaction() {
    admin.run("MULTI");
    admin.run("MONITOR");
    assertThat(admin.run("EXEC")).contains("-ERR MONITOR isn't allowed for DENY BLOCKING client");
    assertThat(admin.run("PING")).isEqualTo("+PONG");
  }

  @Test
  void valkeysDatabaseRulesAreAcceptedOnlyIfTheyRestrictNothing() {
    assertThat(admin.run("ACL SETUSER alice on alldbs +get (alldbs +set)")).isEqualTo("+OK");
    assertThat(admin.run("ACL LIST")).contains("+set").doesNotContain("alldbs");
    for (String rule : new String[] {"db=0,1", "resetdbs", "(db=2)"}) {
      assertThat(admin.run("ACL SETUSER alice " + rule)).contains("individual databases");
    }
  }

  @Test
  void execRechecksThePermissionsOfQueuedCommands() {
    admin.run("ACL SETUSER alice on >pw allkeys allchannels allcommands");
    EngineHarness.User alice = harness.user();
    alice.run("AUTH alice pw");
    for (String request :
        new String[] {"MULTI", "SET a 1", "GET a", "PUBLISH news x", "SET a 2", "GET z"}) {
      alice.run(request);
    }
    admin.run("ACL SETUSER alice -set resetchannels resetkeys ~z");
    String changed =
        "-NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC"
            + " call. This command is no longer allowed for the following reason: no permission to ";
    String command = changed + "execute the command or subcommand ";
    assertThat(alice.run("EXEC"))
        .isEqualTo(
            "*5 "
                + command
                + (changed + "touch the specified keys ")
                + (changed + "access one of the channels used as arguments ")
                + command
                + "$-1");
    assertThat(admin.run("EXISTS a")).isEqualTo(":0");
    assertThat(admin.run("ACL LOG 1"))
        .contains("$5 count :2 $6 reason $7 command $7 context $5 multi $6 object $3 set");
  }

  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE a1 b1, resetchannels &a*, true",
    "PSUBSCRIBE a*, resetchannels &a?, true",
    "PSUBSCRIBE a*, resetchannels &a* &c*, false",
    "SSUBSCRIBE a1, resetchannels &b*, true",
    "SUBSCRIBE a1, resetchannels (&a* +get), false",
    "SUBSCRIBE a1, reset, true",
    "SUBSCRIBE a1, off, false",
    "SUBSCRIBE a1, -subscribe, false"
  })
  void aSubscriberThatLosesItsChannelPermissionIsDisconnected(
      String request, String rules, boolean ends) {
    admin.run("ACL SETUSER alice on >pw allkeys allcommands &a* &b*");
    EngineHarness.User alice = harness.user();
    alice.run("AUTH alice pw");
    alice.run(request);
    assertThat(admin.run("ACL SETUSER alice " + rules)).isEqualTo("+OK");
    assertThat(alice.closed).isEqualTo(ends);
    admin.run("PUBLISH a1 x");
    admin.run("SPUBLISH a1 x");
    assertThat(alice.heard().isEmpty()).isEqualTo(ends);
  }

  @Test
  void revokingChannelsDoesNotDisconnectOtherUsers() {
    admin.run("ACL SETUSER alice on >pw allkeys allcommands &a*");
    EngineHarness.User other = harness.user();
    other.run("SUBSCRIBE a1");
    admin.run("ACL SETUSER alice resetchannels");
    assertThat(other.closed).isFalse();
  }

  @Test
  void rulesForUnsupportedCommandsAreAcceptedButMisspellingsAreNot() {
    String before = admin.run("ACL LIST");
    assertThat(
            admin.run(
                "ACL SETUSER bob -MIGRATE -module|load -cluster|forget +psync -@json -ft.create"))
        .isEqualTo("+OK");
    assertThat(admin.run("ACL LIST")).isEqualTo(before);
    assertThat(admin.run("ACL SETUSER bob -flushal")).contains("Unknown command");
    assertThat(admin.run("ACL SETUSER bob -config.set")).contains("Unknown command");
  }

  @Test
  void rulesOfCurrentReleasesGrantNoMoreThanTheySay() {
    String before = admin.run("ACL LIST");
    String newer = "+saddex -bless|set +zmove -lmovem +phset +@pathhash -acl|setrole -hotkeys|stop";
    assertThat(admin.run("ACL SETUSER bob " + newer)).isEqualTo("+OK");
    assertThat(admin.run("ACL LIST")).isEqualTo(before);
    assertThat(admin.run("ACL SETUSER bob role=reader")).contains("Roles are not supported");

    admin.run("ACL SETUSER eve ~* +@all -hotkeys|get -increx -xackdel -module");
    for (String denied : List.of("HOTKEYS", "INCREX k", "XACKDEL k g IDS 1 1", "MODULE LIST")) {
      assertThat(admin.run("ACL DRYRUN eve " + denied)).contains("no permissions");
    }
    assertThat(admin.run("ACL DRYRUN eve XDELEX k IDS 1 1")).isEqualTo("+OK");
    assertThat(admin.run("MODULE LIST")).isEqualTo("*0");
  }

  @Test
  void revokedPermissionsAlsoApplyToABlockedRequest() {
    admin.run("ACL SETUSER bob +blpop");
    EngineHarness.User bob = harness.user();
    bob.run("AUTH bob pw");
    bob.run("BLPOP a 0");
    admin.run("ACL SETUSER bob resetkeys");
    admin.run("RPUSH a secret");
    assertThat(bob.heard()).startsWith("-NOPERM");
    assertThat(admin.run("LLEN a")).isEqualTo(":1");
  }
}
