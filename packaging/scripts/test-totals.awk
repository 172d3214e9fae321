# Prints the number of passed tests of each module, and their total. Each line of the input names a JUnit XML report.
{
  module = $0
  sub(/^\.\//, "", module)
  sub(/\/target\/.*/, "", module)
  if (!(module in passed)) modules[++count] = module
  passed[module] += 0
  while ((getline line < $0) > 0) {
    if (line ~ /^ *<testcase /) { passed[module]++; total++ }
    if (line ~ /^ *<skipped/) { passed[module]--; total--; skipped++ }
  }
  close($0)
}
END {
  for (i = 1; i <= count; i++) printf "%6d  %s\n", passed[modules[i]], modules[i]
  printf "%6d  tests passed in %d modules, %d skipped\n", total, count, skipped
}
