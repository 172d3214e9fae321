package dev.trimaran.learn.gossip;

import java.util.List;

/**
 * The one message of the protocol. Prober, target and sequence stay the same along its way, so a
 * member that relays it needs no memory:
 *
 * <pre>
 *   prober --PING_REQUEST--&gt; relay --PING--&gt; target
 *   prober &lt;------ACK------- relay &lt;--ACK--- target
 * </pre>
 *
 * @param sequence chosen by the prober, to tell this probe from earlier ones
 * @param rumours what the sender believes
 */
public record Probe(Kind kind, String prober, String target, long sequence, List<Rumour> rumours) {

  /** What a message asks for. */
  public enum Kind {
    PING,
    PING_REQUEST,
    ACK
  }

  public Probe {
    rumours = List.copyOf(rumours);
  }
}
