package dev.trimaran.events.core.stream;

import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.table.Rows;

/** Reads the state of streams from the table. */
public interface Streams<X extends Exception> extends Rows<X> {

  RowKeys keys();

  /** Returns the scavenge points in the log. */
  Scavenges scavenges();

  default StreamRow row(String stream) throws X {
    return StreamRow.read(stream, keys(), this);
  }

  /** Returns the head of a stream. */
  default Head head(String stream) throws X {
    StreamRow row = row(stream);
    StreamState state =
        StreamNames.isMetadata(stream)
            ? row.stateAsMetadataOf(row(StreamNames.describedStream(stream)))
            : row.state();
    return new Head(state, row.visibleLimits(), row);
  }

  /** Returns the events of a stream that the scavenges so far remove. */
  default ScavengedEvents scavenged(String stream) throws X {
    Scavenges points = scavenges();
    if (StreamNames.isMetadata(stream)) {
      ScavengedEvents described = row(StreamNames.describedStream(stream)).scavenged(points);
      if (described.isEverything()) {
        return described;
      }
    }
    return row(stream).scavenged(points);
  }

  /** The state of a stream and the limits on its visible events. */
  record Head(StreamState state, StreamMetadata metadata, StreamRow row) {}
}
