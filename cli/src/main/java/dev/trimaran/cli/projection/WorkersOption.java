package dev.trimaran.cli.projection;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --workers} option of a projection. */
final class WorkersOption {

  @Option(
      names = "--workers",
      converter = CountConverter.class,
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Number of workers that process streams in parallel, from 1 to 64 (default: 1).")
  int count = 1;

  /** Converter that rejects an invalid count during parsing, before a database is created. */
  static final class CountConverter implements ITypeConverter<Integer> {
    private static final int MAX_WORKERS = 64;

    @Override
    public Integer convert(String text) {
      int count = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
      if (count < 1 || count > MAX_WORKERS) {
        throw new TypeConversionException(
            "'" + text + "' is not a number from 1 to " + MAX_WORKERS);
      }
      return count;
    }
  }
}
