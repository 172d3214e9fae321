package dev.trimaran.cli.migration.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.Invocation;
import java.io.InputStream;

/** The result of running the CLI in the test's process. */
record CliRun(int exit, String out, String err) {

  /** Runs a line whose words are separated by single spaces against a store. */
  static CliRun of(TestStore store, String line) {
    return of(store, line, InputStream.nullInputStream());
  }

  static CliRun of(TestStore store, String line, InputStream in) {
    Invocation run = Invocation.of(line + " --endpoints " + store.addresses(), in);
    return new CliRun(run.exit(), run.out(), run.err());
  }

  /** Checks that the command succeeded, and returns its output. */
  String success() {
    assertThat(exit).as(out + err).isZero();
    return out;
  }

  /** Checks that the command failed, and returns everything that it printed. */
  String failure() {
    assertThat(exit).as(out + err).isNotZero();
    return out + err;
  }
}
