package dev.trimaran.apichaos.history;

/**
 * A change in the key-value store's own history, which the test reads without the API under test.
 *
 * @param created the key's create revision, or 0 if the change deletes the key
 */
public record Change(long revision, String key, String value, long created) {

  public boolean isDeletion() {
    return created == 0;
  }
}
