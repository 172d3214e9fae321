/**
 * {@code trimaran demo}: runs a temporary cluster under a load that tracks acknowledged writes, and
 * injects faults when the user presses a key.
 */
@NullMarked
package dev.trimaran.cli.demo;

import org.jspecify.annotations.NullMarked;
