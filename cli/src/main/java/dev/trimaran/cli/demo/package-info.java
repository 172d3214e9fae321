/**
 * {@code trimaran demo}: runs a temporary cluster, writes to it continuously, and injects faults
 * when the user presses a key. The demo tracks acknowledged writes so that it can report whether
 * any were lost.
 */
@NullMarked
package dev.trimaran.cli.demo;

import org.jspecify.annotations.NullMarked;
