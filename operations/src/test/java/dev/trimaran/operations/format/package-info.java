@NullMarked
package dev.trimaran.operations.format;

import org.jspecify.annotations.NullMarked;
