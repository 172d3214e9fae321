/**
 * JSON and byte sizes as text. The JSON classes load much faster than a JSON library, which matters
 * to a short-lived process.
 */
@NullMarked
package dev.trimaran.operations.text;

import org.jspecify.annotations.NullMarked;
