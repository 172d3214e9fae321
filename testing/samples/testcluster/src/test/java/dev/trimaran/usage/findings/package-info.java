/**
 * The observations of docs/testing/findings.md. If a new version of a library makes a test fail,
 * update the page.
 */
@NullMarked
package dev.trimaran.usage.findings;

import org.jspecify.annotations.NullMarked;
