package dev.trimaran.learn.gossip;

import java.util.List;

/**
 * The only message type of the protocol. The <em>prober</em> checks whether the <em>target</em> is
 * alive, either directly or through another member, the <em>relay</em>. The prober, target and
 * sequence number stay the same on every hop, so a relay needs no state:
 *
 * <pre>
 *   prober --PING_REQUEST--&gt; relay --PING--&gt; target
 *   prober &lt;------ACK------- relay &lt;--ACK--- target
 * </pre>
 *
 * @param sequence a number that the prober chooses to distinguish this probe from earlier probes
 * @param rumours the sender's beliefs about members
 */
public record Probe(Kind kind, String prober, String target, long sequence, List<Rumour> rumours) {

  /** The purpose of a probe message. */
  public enum Kind {
    PING,
    PING_REQUEST,
    ACK
  }

  public Probe {
    rumours = List.copyOf(rumours);
  }
}
