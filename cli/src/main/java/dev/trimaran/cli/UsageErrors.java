package dev.trimaran.cli;

import dev.trimaran.client.failure.TrimaranException;
import java.nio.file.InvalidPathException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains a command line that the parser has rejected. */
final class UsageErrors {

  private UsageErrors() {}

  static TrimaranException of(ParameterException failure) {
    CommandSpec command = failure.getCommandLine().getCommandSpec();
    String message = String.valueOf(failure.getMessage());
    String hint = command.qualifiedName() + " --help";
    if (failure instanceof UnmatchedArgumentException unmatched) {
      List<String> words = unmatched.getUnmatched();
      if (!unmatched.isUnknownOption() && !words.isEmpty()) {
        message = "too many arguments: " + String.join(" ", words);
      }
      hint = advice(unmatched, command).orElse(hint);
    } else if (failure.getArgSpec() instanceof PositionalParamSpec parameter
        && parameter.type().isEnum()) {
      String choices =
          Arrays.stream(parameter.type().getEnumConstants())
              .map(Object::toString)
              .collect(Collectors.joining(", "));
      message = "'" + failure.getValue() + "' is not one of " + choices;
      hint = "the order is " + command.qualifiedName() + parameters(command) + "; " + hint;
    }
    // An unexpected argument may be a URL with a password.
    message = message.replaceFirst("://.*@", "://***@");
    return failure.getCause() instanceof InvalidPathException
        ? badFileName(message)
        : TrimaranException.usage(message, hint);
  }

  /** Returns the error for a file name that the locale's character set cannot represent. */
  static TrimaranException badFileName(String message) {
    return TrimaranException.invalid(
        "BAD_FILE_NAME", message, "check that the locale C.UTF-8 is installed");
  }

  private static Optional<String> advice(UnmatchedArgumentException failure, CommandSpec command) {
    String name = command.qualifiedName();
    String help = name + " --help";
    if (!command.subcommands().isEmpty()) {
      return Optional.of("options follow the last subcommand; " + help);
    }
    if (name.equals("trimaran cache set") && !failure.isUnknownOption()) {
      return Optional.of(
          "use --ttl for EX, --if-absent for NX and --if-present for XX, and quote a value that"
              + " contains spaces");
    }
    List<String> suggestions = failure.getSuggestions();
    if (failure.isUnknownOption() && parameters(command).contains("SERVER_FLAG")) {
      // The parser suggests all options with the same first letters.
      String flag = failure.getUnmatched().getFirst().replaceFirst("=.*", "");
      suggestions = suggestions.stream().filter(s -> Subcommands.isMisspelling(flag, s)).toList();
      if (suggestions.isEmpty()) {
        return Optional.of(
            "a flag of the server goes after --, as in " + name + " -- " + flag + " ...; " + help);
      }
    }
    return suggestions.isEmpty()
        ? Optional.empty()
        : Optional.of("did you mean " + String.join(" or ", suggestions) + "? " + help);
  }

  private static String parameters(CommandSpec command) {
    return command.positionalParameters().stream()
        .map(parameter -> " " + parameter.paramLabel())
        .collect(Collectors.joining());
  }
}
