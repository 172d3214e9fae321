package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.events.client.streams.ReadResp;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream read}. */
@Command(
    name = "read",
    description = "Prints the events of a stream, or of $all; one document each in JSON.",
    mixinStandardHelpOptions = true)
final class ReadCommand implements Runnable {

  private final Console console;

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Parameters(paramLabel = "STREAM")
  String stream = "";

  @Option(
      names = "--from",
      paramLabel = "N",
      defaultValue = "-1",
      description = "First revision, or position of $all (default: the start, or the end).")
  long from = -1;

  @Option(
      names = "--backwards",
      description = "Towards the start; of $all what is before the position.")
  boolean backwards;

  @Option(
      names = "--max",
      converter = Converters.Count.class,
      paramLabel = "N",
      description = "Events at most (default: all).")
  @Nullable Long most;

  /** Whether a backward read has printed the first event of the stream. */
  private boolean isAtStart;

  ReadCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    Output answers = output.on(console);
    connection.ask(client -> {
      Iterator<ReadResp> responses = client.read(stream, from, backwards, most);
      while (!isAtStart && responses.hasNext() && !console.out().checkError()) {
        print(answers, responses.next());
      }
      return true;
    });
  }

  private void print(Output answers, ReadResp response) {
    if (response.hasStreamNotFound()) {
      throw Events.absent(stream);
    }
    if (response.hasEvent()) {
      var event = Events.of(response);
      answers.answer(Events.data(event), out -> Events.print(out, event));
      advance(Events.place(stream, response.getEvent()));
    }
  }

  /** If the node is lost, the read continues at the next node without repeating events. */
  private void advance(long printed) {
    if (backwards) {
      from = stream.equals(Requests.ALL) ? printed : printed - 1;
      isAtStart = from < 0;
    } else {
      from = printed + 1;
    }
    most = most == null ? null : most - 1;
  }
}
