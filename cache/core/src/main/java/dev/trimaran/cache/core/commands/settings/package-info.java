/**
 * The configuration parameters of a running cache: their types, their values, and the listeners
 * that are called when a value changes.
 */
@NullMarked
package dev.trimaran.cache.core.commands.settings;

import org.jspecify.annotations.NullMarked;
