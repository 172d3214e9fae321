package dev.trimaran.benchmarks.events;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * The application of {@link ToolkitCommand}. A command reads an account's stream, computes the
 * balance, and appends one event under optimistic locking. Threads may share an instance.
 */
public interface Bank {

  /** The number of events in an account, after which a client takes a new account. */
  int ACCOUNT_EVENTS = 20;

  /** Writes the first events of the log, in full accounts. */
  void fill(int accounts) throws SQLException;

  void withdraw(String account) throws SQLException;

  void withdraw(Connection transaction, String account) throws SQLException;

  /** Builds a new read model from the events of {@link #fill}. */
  void catchUp() throws SQLException, InterruptedException;

  /** Brings the read model of the balances up to date, and returns the action that stops it. */
  Runnable startBalances() throws InterruptedException;

  /** Returns when the balances show the deposit. */
  void depositVisibly(String account) throws SQLException, InterruptedException;
}
