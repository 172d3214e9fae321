/**
 * Five correct applications with long-lived clients, which must pass every run of
 * {@code @EveryCallFails}. Each test has a subclass {@code WithBug}, which {@code VerdictsTest}
 * expects to fail.
 */
@NullMarked
package dev.trimaran.usage.applications;

import org.jspecify.annotations.NullMarked;
