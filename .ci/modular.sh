# shellcheck shell=bash
# Sourced by the checks that build the application in testing/samples/modular.

# copy_modular DIRECTORY: creates the project in DIRECTORY/modular, with the manual's Raft example.
copy_modular() {
  (cd testing/samples && git ls-files -z modular | xargs -0 cp --parents -t "$1")
  (cd raft/node/src/test/java && cp --parents dev/trimaran/raft/node/example/Ticket{s,Cluster}.java "$1/modular/src/main/java")
}

# run_modular DIRECTORY TEXT COMMAND...: runs the application with its data in DIRECTORY. It must print TEXT and all results.
run_modular() {
  local base output result
  base=$(free_base 2)
  output=$("${@:3}" "$(mktemp -d -p "$1")" "$base" $((base + 1)) $((base + 10)) $((base + 11)) 2>&1) || fail "$output"
  for result in "$2" "n4 took number 2" "remote keys 1" "member visits 1" {embedded,remote}{" script :42"," balance 150"}; do
    has "$output" "$result"
  done
}
