package dev.trimaran.events.node.access;

import dev.trimaran.events.core.group.EventSizes;
import java.util.List;

/**
 * A user account.
 *
 * @param login the unique user name, which cannot contain a colon
 * @param fullName the display name
 * @param groups the user's roles, to which permissions are granted
 * @param disabled whether authentication fails even with the correct password
 * @param updated the time of the last change in milliseconds since 1970, or 0 for an unmodified
 *     default user
 */
record User(
    String login,
    String fullName,
    List<String> groups,
    boolean disabled,
    PasswordHash password,
    long updated) {

  User {
    groups = List.copyOf(groups);
  }

  User withDisabled(boolean newValue) {
    return new User(login, fullName, groups, newValue, password, updated);
  }

  User withPassword(PasswordHash newValue) {
    return new User(login, fullName, groups, disabled, newValue, updated);
  }

  User with(String newFullName, List<String> newGroups) {
    return new User(login, newFullName, newGroups, disabled, password, updated);
  }

  /** Estimates the heap for the texts of the account. */
  long heapBytes() {
    return EventSizes.ofStrings(groups)
        + EventSizes.ofStrings(List.of(login, fullName, password.salt(), password.hash()));
  }
}
