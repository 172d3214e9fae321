package dev.trimaran.apichaos.values;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The outcomes that the {@link ReadTable} allows for a trial in one place. */
final class Expectation {
  enum Mismatch {
    /** A value was read, but the rules require another value or an error. */
    WRONG_VALUE,
    /** The reader has found nothing, where that hides a stored value or an error. */
    MISS,
    NEEDLESS_ERROR,
    /** The error for a possible rename does not show how to declare a dropped field. */
    NO_ADVICE,
    WRITE_REJECTED,
    OTHER_EXCEPTION
  }

  private final Place place;
  private final Trial trial;
  private final ReadTable.Result result;
  private final @Nullable Object value;

  Expectation(Place place, Trial trial) {
    this.place = place;
    this.trial = trial;
    result = trial.expected(place.notation());
    value = trial.objectOf(result);
  }

  Rule rule() {
    return result.rules().last();
  }

  /** Returns null if the outcome is allowed. */
  @Nullable Mismatch judge(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Read(Object read) ->
          value != null && ObjectText.of(value).equals(ObjectText.of(read))
              ? null
              : Mismatch.WRONG_VALUE;
      case Outcome.Missed() -> place.canRecompute() && mayFail() ? null : Mismatch.MISS;
      case Outcome.Failed _ when place.canRecompute() || !mayFail() -> Mismatch.NEEDLESS_ERROR;
      case Outcome.Failed(String message) ->
          needsAdvice() && !message.contains("@JsonIgnoreProperties(") ? Mismatch.NO_ADVICE : null;
      case Outcome.Rejected _ -> Mismatch.WRITE_REJECTED;
      case Outcome.Crashed _ -> Mismatch.OTHER_EXCEPTION;
    };
  }

  private boolean mayFail() {
    return value == null
        || result.mayFail()
        || (place == Place.SNAPSHOT && !trial.writer.root().equals(trial.reader.root()))
        || (place == Place.MAP_KEY && ClientPlaces.changesBytes(trial, value));
  }

  /** If there are several reasons to fail, the error can name any of them. */
  private boolean needsAdvice() {
    return place.suggestsDeclaration()
        && !result.mayFail()
        && result.rules().stream().filter(Rule::isError).toList().equals(List.of(Rule.RENAME));
  }

  @Override
  public String toString() {
    String failure = place.canRecompute() ? "a miss" : "an error";
    if (value == null) {
      return failure;
    }
    return ObjectText.of(value) + (mayFail() ? " or " + failure : "");
  }
}
