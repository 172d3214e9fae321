@NullMarked
package dev.trimaran.admin.format;

import org.jspecify.annotations.NullMarked;
