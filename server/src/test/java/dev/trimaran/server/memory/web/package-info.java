/** Memory recipes for the JSON gateway and the dashboard. */
@NullMarked
package dev.trimaran.server.memory.web;

import org.jspecify.annotations.NullMarked;
