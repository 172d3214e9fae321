package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.process.ErasedProcesses;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran process erase}. */
@Command(
    name = "erase",
    description = {
      "Erases the remembered records and stored commands of one process, or of all ended ones.",
      "The process keeps its ID and stays ended. Afterward, run trimaran stream scavenge, which"
          + " removes the data from the log. If this command is interrupted, run it again."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran process erase billing order-7",
      "  trimaran process erase billing --ended"
    })
final class EraseCommand extends WorkerCommands.OnLog {
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the process manager.")
  String name = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "ID of the process.")
  @Nullable String key;

  @Option(names = "--ended", description = "Erase all processes that have ended.")
  boolean ended;

  @Option(
      names = "--force",
      description =
          "End a running process, and drop its deadlines and unfinished commands. With --ended,"
              + " only drop the unfinished commands of ended processes.")
  boolean force;

  @Override
  public void run() {
    if (ended == (key != null)) {
      throw TrimaranException.usage(
          "pass either the ID of a process or --ended", "trimaran process erase --help");
    }
    String explain = "trimaran process explain " + name;
    ErasedProcesses result = call(admin -> WorkerOutput.found(() -> erase(admin), explain));
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("process", name);
    data.put("erased", result.erased());
    data.put("unfinished", result.unfinished());
    data.put("dropped", result.dropped());
    output().result(data, out -> print(out, result));
    if (!result.unfinished().isEmpty()) {
      throw TrimaranException.wrongState(
          "UNFINISHED",
          "some ended processes were not erased, because their commands may be unfinished",
          "run this command again when the worker has finished them, or pass --force to drop them");
    }
  }

  private ErasedProcesses erase(WorkerAdmin admin) {
    String process = key;
    confirmation.require(
        console(),
        "%s of %s will permanently lose its stored data%s."
            .formatted(
                process == null ? "Every ended process" : "Process " + process,
                name,
                force ? ", its deadlines and its unfinished commands" : ""));
    return process == null ? admin.eraseEnded(name, force) : admin.erase(name, process, force);
  }

  private static void print(PrintStream out, ErasedProcesses result) {
    out.println("erased processes: " + result.erased());
    result.dropped().forEach(each -> out.println("dropped: " + WorkerOutput.oneLine(each)));
    result.unfinished().forEach(each -> out.println("not erased: " + WorkerOutput.oneLine(each)));
    out.println("The data stays in the log until you run: trimaran stream scavenge");
  }
}
