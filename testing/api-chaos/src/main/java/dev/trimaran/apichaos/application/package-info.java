/** The application under test. It uses only the public Java API, and records every call. */
@NullMarked
package dev.trimaran.apichaos.application;

import org.jspecify.annotations.NullMarked;
