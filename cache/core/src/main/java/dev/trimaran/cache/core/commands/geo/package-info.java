/**
 * The geo commands. A geospatial index is a sorted set whose scores are 52-bit geohashes. A geohash
 * interleaves the bits of a latitude and a longitude, so each cell of a coarser grid is one range
 * of scores. A search reads the cell of its center and up to eight neighbors, and then checks the
 * distance of each member.
 */
@NullMarked
package dev.trimaran.cache.core.commands.geo;

import org.jspecify.annotations.NullMarked;
