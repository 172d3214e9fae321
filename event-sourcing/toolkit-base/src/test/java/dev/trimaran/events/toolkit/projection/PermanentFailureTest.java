package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which database failures are permanent and which are transient. */
class PermanentFailureTest {

  @ParameterizedTest
  @CsvSource({
    "28P01, true, a wrong password",
    "28000, true, a user who may not log in",
    "3D000, true, there is no such database",
    "08004, true, the server wants a password and none was given",
    "42P01, true, there is no such table",
    "22003, true, a number is too large",
    "08001, false, the server does not answer",
    "08006, false, the connection was lost",
    "40P01, false, a deadlock",
    "53100, false, the disk is full",
    "53300, false, too many connections",
    "55P03, false, a lock was not had in time",
    "57P03, false, the server starts up",
    "58030, false, the server cannot read its files",
    "HYT00, false, H2: a lock was not had in time",
    "90020, false, H2: another process has the file",
  })
  void classifiesAFailureByItsSqlState(String state, boolean permanent, String what) {
    assertThat(Projector.isPermanent(new SQLException(what, state))).as(what).isEqualTo(permanent);
  }

  @Test
  void classifiesAPoolTimeoutByItsCause() {
    var wrong = new SQLException("password authentication failed", "28P01");
    var away = new SQLException("connection refused", "08001");
    for (SQLException cause : new SQLException[] {wrong, away}) {
      var timedOut = new SQLTransientConnectionException("timed out after 30 s", null, 0, cause);
      assertThat(Projector.isPermanent(timedOut)).isEqualTo(cause == wrong);
    }
  }

  @Test
  void classifiesAFailureWithoutASqlStateByItsType() {
    assertThat(Projector.isPermanent(new IllegalStateException("no leader"))).isFalse();
    assertThat(Projector.isPermanent(new SQLTransientException("try again"))).isFalse();
    assertThat(Projector.isPermanent(new ProjectionException("rebuild it"))).isTrue();
  }
}
