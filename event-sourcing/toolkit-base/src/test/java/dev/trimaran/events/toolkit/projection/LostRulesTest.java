package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes in a SQL projection that would leave a statement without effect. */
class LostRulesTest {
  private final Bank bank = new Bank();
  private final JdbcDatabase database =
      new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final Projector withoutClasses = Projector.of(bank.log, JsonEvents.of(), database);

  private static Projection withRule(String lines) {
    return SqlProjection.parse(
        """
        -- projection balances
        CREATE TABLE {balances} (account VARCHAR(50), amount BIGINT);
        -- on Opened
        INSERT INTO {balances} VALUES (:account, 0);
        %s
        UPDATE {balances} SET amount = amount + :amount WHERE account = :account;
        """
            .formatted(lines));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-- on Deposited:",
        "-- on Deposited., Refunded",
        "-- on Deposited\n-- on success",
        "-- onDeposited",
        "-- no Deposited",
        "--- on Deposited",
        "/* on Deposited */",
        "SELECT 1; -- on Deposited",
        "-- verison 2",
        "-- event current",
        "-- independent stream",
        "-- allow hiden rows"
      })
  void rejectsAndQuotesTheLine(String lines) {
    assertThatThrownBy(() -> withRule(lines))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining(lines.lines().findFirst().orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-- on Deposited\n-- only once",
        "-- on Deposited\nSELECT 1; -- on success",
        "-- on \"Deposited:\"",
        "-- on bank:Deposited.v2",
        "-- events sorted\n-- versions\n-- no deposits\n-- on Deposited"
      })
  void acceptsCommentsAndUnusualTypes(String lines) {
    assertThat(withRule(lines).sql().byType()).hasSize(2);
  }

  @Test
  void rejectsAnUpdateAboveTheFirstRuleUnlessTheSchemaInsertsRows() {
    String text =
        "-- projection n\nCREATE TABLE {n} (n INT);%s UPDATE {n} SET n = n + 1;\n-- on Opened\nSELECT 1";
    assertThatThrownBy(() -> SqlProjection.parse(text.formatted("")))
        .hasMessageContaining("only once");
    assertThat(SqlProjection.parse(text.formatted("INSERT INTO {n} VALUES (0);")).schema())
        .hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Deposted", "deposited", "Depositde", "Deposited_", "success"})
  void doesNotStartWithALikelyMistake(String type) {
    bank.deposit("ann", 5);
    Projection projection = withRule("-- on " + type);
    assertThatThrownBy(() -> withoutClasses.inline(projection))
        .hasMessageContaining("'-- on " + type + "' in projection balances matches no event");
    assertThatThrownBy(() -> withoutClasses.async(projection)).hasMessageContaining(type);
    assertThatThrownBy(() -> withoutClasses.rebuild(projection, 1, progress -> {}))
        .hasMessageContaining(type);
    assertThat(Projector.list(database)).isEmpty();
    assertThat(withoutClasses.unmatchedTypes(withRule("-- on \"" + type + "\"")))
        .containsExactly(type);
  }

  @Test
  void findsAMisspelledClassNameInAnEmptyLog() {
    Projector application = Projector.of(bank.log, Bank.EVENTS, database);
    assertThatThrownBy(() -> application.async(withRule("-- on Deposted")))
        .hasMessageContaining("write '-- on Deposited'");
    assertThat(application.unmatchedTypes(withRule("-- on Deposited"))).isEmpty();
  }

  @Test
  void onlyReportsATypeWhoseFirstEventMayStillCome() {
    bank.deposit("ann", 5);
    assertThat(withoutClasses.unmatchedTypes(withRule("-- on Deposited, Refunded, Opener")))
        .containsExactly("Refunded", "Opener");
    assertThat(withoutClasses.unmatchedTypes(withRule("-- on Deposited2")))
        .containsExactly("Deposited2");
  }

  @Test
  void aLineDeclaresIndependentStreams() {
    assertThat(withRule("-- on Deposited").hasIndependentStreams(1)).isFalse();
    assertThat(withRule("-- independent streams").hasIndependentStreams(1)).isTrue();
  }
}
