package dev.trimaran.apichaos.run;

import dev.trimaran.apichaos.check.Guarantee;
import dev.trimaran.chaos.process.TimedScenario;
import dev.trimaran.chaos.process.cluster.Program;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The description of a run.
 *
 * @param application the command that runs {@link dev.trimaran.apichaos.application.Application}
 * @param embedded whether each application contains a member, instead of using separate servers
 * @param planted the guarantees that the applications break on purpose
 * @param keep whether to keep the files of a run that passes
 */
record ApiPlan(
    TimedScenario.Settings settings,
    List<String> application,
    boolean embedded,
    Set<Fault> faults,
    Set<Guarantee> planted,
    boolean keep) {

  Program applicationProgram() {
    return new Program("application", application, Map.of(), Program.Flags.EMBEDDED);
  }
}
