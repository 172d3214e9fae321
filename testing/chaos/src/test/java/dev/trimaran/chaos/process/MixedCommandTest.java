package dev.trimaran.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.mixed.MixedPlan;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MixedCommandTest {

  /** Any executable file is accepted as the launcher. These tests never start it. */
  private static final Path LAUNCHER =
      Path.of(ProcessHandle.current().info().command().orElseThrow());

  private static MixedPlan plan(MixedCommand command, String... arguments) {
    new CommandLine(command)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setDefaultValueProvider(at -> at.paramLabel().equals("PATH") ? LAUNCHER.toString() : null)
        .parseArgs(arguments);
    return command.plan();
  }

  @Test
  void theDefaultMixesAllFaultsWithMembershipChanges() {
    MixedPlan plan = plan(new MixedCommand.All());
    assertThat(plan.faults())
        .containsExactly(
            FaultKind.KILL,
            FaultKind.PAUSE,
            FaultKind.CUT,
            FaultKind.FULL_DISK,
            FaultKind.FAILING_DISK);
    assertThat(plan.script()).isEqualTo(new MixedPlan.Script.Random(Duration.ofSeconds(60), true));
  }

  @Test
  void aRunWithoutFaultsMayPauseForOneElectionTimeout() {
    MixedPlan plan = plan(new MixedCommand.Members(), "--faults", "none");
    assertThat(plan.faults()).isEmpty();
    assertThat(plan.maxPause()).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void optionsThatWouldBeIgnoredAreRejected() {
    assertThatThrownBy(() -> plan(new MixedCommand.All(), "--faults", "none,kill"))
        .hasMessageContaining("cannot be combined");
    assertThatThrownBy(() -> plan(new MixedCommand.All(), "--max-pause", "2s"))
        .hasMessageContaining("add --faults none");
    assertThatThrownBy(() -> plan(new MixedCommand.All(), "--", "--cache-append-fsync=no"))
        .hasMessageContaining("remove the --cache-append flags");
    assertThatThrownBy(() -> plan(new MixedCommand.Members(), "--faults", "members"))
        .hasMessageContaining("always changes the members");
    assertThatThrownBy(() -> plan(new MixedCommand.Members(), "--seconds", "5"))
        .hasMessageContaining("--seconds");
  }
}
