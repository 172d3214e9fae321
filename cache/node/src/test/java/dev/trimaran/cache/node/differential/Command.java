package dev.trimaran.cache.node.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One command of a step.
 *
 * @param words name and arguments; a word {@code $x} stands for the reply stored under {@code x}
 * @param judgement how the two replies are compared
 * @param route the connection to use, and how to send the command and read its reply
 */
record Command(List<byte[]> words, ComparisonRule judgement, Route route) {

  /** How a command is sent. Connection 1 lasts for the whole sequence, and others for one step. */
  record Route(int connection, Mode mode, String store, Kept kept) {
    static final Route PLAIN = new Route(1, Mode.CALL, "", Kept.OWN);
  }

  /** Selects which server's stored reply is substituted into a later command. */
  enum Kept {
    OWN,
    LEFT,
    RIGHT
  }

  enum Mode {
    /** Sends the command and reads one reply. */
    CALL,
    /** Sends the command without reading its reply, because it may block. */
    SEND,
    /** Sends nothing, and reads the reply to an earlier command. */
    RECEIVE,
    /** Sends the command and a marker, and reads everything up to the marker as the reply. */
    STREAM,
    /** Repeats the command until {@code $cursor} is 0, and combines all replies. */
    LOOP,
    /** Writes raw bytes, half-closes the connection, and reads until the server closes it. */
    RAW
  }

  String name() {
    return words.isEmpty() ? "" : new String(words.get(0)).toUpperCase(Locale.ROOT);
  }

  Command with(List<byte[]> other) {
    return new Command(List.copyOf(other), judgement, route);
  }

  Command with(ComparisonRule other) {
    return new Command(words, other, route);
  }

  /** Formats the command for redis-cli, prefixed with its connection number unless that is 1. */
  String line() {
    List<String> shown = new ArrayList<>();
    if (route.connection() != 1) {
      shown.add("[" + route.connection() + "]");
    }
    if (route.mode() != Mode.CALL) {
      shown.add("(" + route.mode().name().toLowerCase(Locale.ROOT) + ")");
    }
    return shown.stream().collect(Collectors.joining(" ", "", shown.isEmpty() ? "" : " "))
        + words.stream().map(Words::word).collect(Collectors.joining(" "));
  }
}
