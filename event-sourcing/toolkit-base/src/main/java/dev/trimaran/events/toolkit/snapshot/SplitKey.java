package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.serialization.Subject;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The key that encrypts a snapshot with several data subjects. An event can have only one subject,
 * so the key is the XOR of random shares, each in an event of one subject. Erasing any subject
 * destroys the key, whichever client or release requests the erasure.
 *
 * @param first the revision of the first share
 * @param subjects for each subject that is not erased, the position of an event with its data
 * @param secret the key, or null if a share is erased or unreadable
 */
record SplitKey(
    long first, Map<String, Long> subjects, byte @Nullable [] secret, boolean isErased) {

  /** Every command reads all shares. */
  static final int MAX_SUBJECTS = 32;

  /** The format of an encrypted snapshot. */
  private static final int FORMAT = 2;

  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The data of an encrypted snapshot. */
  record Envelope(long firstShare, int shares, byte[] nonce, byte[] encrypted, int format) {
    Envelope {
      Checks.argument(
          format == FORMAT
              && firstShare >= 0
              && shares > 0
              && shares <= MAX_SUBJECTS
              && nonce.length == NONCE_BYTES
              && encrypted.length >= TAG_BITS / Byte.SIZE,
          "the snapshot is damaged");
    }
  }

  private record Share(byte[] share) {
    Share {
      Checks.argument(share.length == KEY_BYTES, "the share is damaged");
    }
  }

  static SideStream sharesOf(EventLog log, String stream) {
    return new SideStream(log, StoredSnapshot.streamOf("keys", stream));
  }

  /**
   * Adds the shares of a new key to a batch, which the log rejects if a subject has been erased.
   *
   * @param position the position of the snapshot's last event, for the scavenge of PostgreSQL
   */
  static SplitKey create(SideStream.Batch batch, Map<String, Long> subjects, long position) {
    long first = batch.nextRevision();
    byte[] secret = new byte[KEY_BYTES];
    subjects.forEach((subject, source) -> {
      var share = new Share(random(KEY_BYTES));
      combine(secret, share);
      ObjectNode fields = PlainJson.MAPPER.createObjectNode().put(SubjectMetadata.SUBJECT, subject);
      fields.putObject(Provenance.FIELD).put("position", position);
      batch.add(share, SubjectMetadata.derived(PlainJson.MAPPER.writeValueAsBytes(fields), source));
    });
    return new SplitKey(first, subjects, secret, false);
  }

  static SplitKey read(SideStream shares, Envelope envelope) {
    List<RecordedEvent> events = List.of();
    try {
      events = shares.read(envelope.firstShare(), envelope.shares());
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.DENIED) {
        throw e;
      }
    }
    Map<String, Long> subjects = new HashMap<>();
    byte[] secret = new byte[KEY_BYTES];
    for (RecordedEvent event : events) {
      String subject = Subject.of(event);
      Share share = SideStream.parse(event, Share.class);
      if (subject != null && share != null) {
        subjects.put(subject, event.position());
        combine(secret, share);
      }
    }
    return new SplitKey(
        envelope.firstShare(),
        subjects,
        subjects.size() == envelope.shares() ? secret : null,
        events.stream().anyMatch(Shredded::is));
  }

  byte[] encrypt(byte[] data) {
    byte[] nonce = random(NONCE_BYTES);
    try {
      byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(data);
      return PlainJson.MAPPER.writeValueAsBytes(
          new Envelope(first, subjects.size(), nonce, encrypted, FORMAT));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM cannot encrypt with AES-GCM: " + e.getMessage(), e);
    }
  }

  /** Returns no bytes if the key is incomplete or does not fit. */
  byte[] decrypt(Envelope envelope) {
    try {
      return secret == null
          ? new byte[0]
          : cipher(Cipher.DECRYPT_MODE, envelope.nonce()).doFinal(envelope.encrypted());
    } catch (GeneralSecurityException e) {
      return new byte[0];
    }
  }

  private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(Objects.requireNonNull(secret), "AES"),
        new GCMParameterSpec(TAG_BITS, nonce));
    return cipher;
  }

  private static void combine(byte[] secret, Share share) {
    for (int i = 0; i < KEY_BYTES; i++) {
      secret[i] ^= share.share()[i];
    }
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
