package dev.trimaran.benchmarks;

/** The output format of a benchmark. */
enum ResultFormat {
  table,
  json
}
