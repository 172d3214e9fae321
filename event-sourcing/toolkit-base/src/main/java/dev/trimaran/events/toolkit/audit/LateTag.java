package dev.trimaran.events.toolkit.audit;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * A tag that a stored event lacks, and that the event would get today. A tag can be personal data,
 * so only short hashes are kept. A collision only makes a query read more.
 *
 * @param kind the hash of the event's type and the tag's text before its first colon
 * @param hash the hash of the event's type and the whole tag
 * @param isErased whether the tag comes from the replacement of an erased event. A replacement has
 *     placeholder values, so its tags do not prove that the tagging has changed
 */
record LateTag(long position, String type, int kind, int hash, boolean isErased) {
  private static final int HASH_MASK = (1 << 24) - 1;

  static int kind(String type, String tag) {
    return hash(type, tag.substring(0, tag.indexOf(':') + 1));
  }

  static int hash(String type, String tag) {
    UUID digest = UUID.nameUUIDFromBytes((type + " " + tag).getBytes(StandardCharsets.UTF_8));
    return (int) (digest.getLeastSignificantBits() & HASH_MASK);
  }

  TagIndex.Entry entry() {
    return new TagIndex.Entry(hash, position);
  }
}
