package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of an overload test.
 *
 * @param wave the time after which the mix of requests and its target node change
 * @param keep whether to keep the logs and data of a run that passes
 * @param directory the parent of the cluster's directory
 */
public record OverloadPlan(
    Program program, Duration duration, Duration wave, long seed, boolean keep, Path directory) {}
