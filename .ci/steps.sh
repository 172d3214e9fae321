# shellcheck shell=bash
# Sourced by .ci/run, .ci/long and .ci/search: named steps that run two at a time, each with a timeout and a log file.
# .ci/check-steps tests this file.

step_names=()
declare -A step_minutes step_command step_kind
step_logs=target/ci
# If set, the directory that records the passed steps, so that a later run can skip them.
step_records=
# Scripts and tests call this program when they time out, before they stop their servers.
STEP_SAVE_STACKS=$(realpath "${BASH_SOURCE[0]%/*}/save-stacks")
export STEP_SAVE_STACKS

# step NAME MINUTES COMMAND: declares a step. COMMAND is a line of Bash, which exits with 124 if it failed by a timeout.
# One worker starts at the first step and the other at the last. Two clusters slow each other down more than a cluster
# and a computation do, so declare the clusters first, the short steps in the middle, and the computations last.
step() {
  step_names+=("$1")
  step_minutes[$1]=$2
  step_command[$1]=${*:3}
}

# background_step NAME MINUTES COMMAND: declares a step that a third worker runs only while a core would be idle, as when
# a cluster waits for an election. Such a step can stall for minutes, so it must start no server and have no timeouts.
background_step() {
  step "$@"
  step_kind[$1]=background
}

# exclusive_step NAME MINUTES COMMAND: declares a step that uses both cores, and therefore runs alone after the others.
exclusive_step() {
  step "$@"
  step_kind[$1]=exclusive
}

# select_steps [--list | NAME...]: keeps only the named steps, or all if none is named.
select_steps() {
  local name
  if [ "${1:-}" = --list ]; then
    for name in "${step_names[@]}"; do
      printf '%-26s %s\n' "$name" "${step_command[$name]}"
    done
    exit
  fi
  for name; do
    [ -n "${step_command[$name]:-}" ] || fail "there is no step '$name'. The steps are: ${step_names[*]}"
  done
  [ $# = 0 ] || step_names=("$@")
}

# record_of NAME: prints the file that records a pass. A pass with other seeds or sizes does not count.
record_of() {
  echo "${step_records:-$step_results}/$1.$(cksum <<<"${step_command[$1]}" | cut -d' ' -f1)"
}

# unfinished_steps NAME...: prints the steps that have not passed.
unfinished_steps() {
  local name
  for name; do
    [ -s "$(record_of "$name")" ] || echo "$name"
  done
}

# install_for_steps INSTALLER: calls it with the name of each unfinished step. A failure fails only that step.
install_for_steps() {
  local name
  for name in $(unfinished_steps "${step_names[@]}"); do
    "$1" "$name" || step_command[$name]="echo 'FAILED: its programs cannot be installed here; try $1 $name'; exit 1"
  done
}

# kill_leftovers NAME: kills the processes that inherited the step's environment. The nodes of `trimaran up` leave the
# step's process group, and would slow down all later steps.
kill_leftovers() {
  local pid
  while IFS=/ read -r _ _ pid _; do
    ! kill -KILL "$pid" 2>/dev/null || echo "killed the leftover process $pid" >>"$step_logs/$1.log"
  done < <(grep -lsxzF "STEP_ID=$step_results/$1" /proc/[0-9]*/environ)
}

# run_step NAME TEXT: runs a step, and reports TEXT if it passes.
run_step() {
  local name=$1 result=$2 own=$step_results/$1 began=$SECONDS status=0 worker=$BASHPID running cpu
  cpu=$(cpu_seconds "$worker")
  local -x STEP_STACKS
  STEP_STACKS=$(realpath "$step_logs")/$name.stacks.log
  rm -f "$STEP_STACKS"
  # When timeout is signaled, it signals the step's whole process group, and gives the step 30 s to stop its servers.
  # tini adopts the nodes that `trimaran up` leaves behind, so that their CPU time counts for the step.
  STEP_ID=$own tini -s -- timeout -k 30 0 bash -euo pipefail -c "${step_command[$name]}" \
    >"$step_logs/$name.log" 2>&1 </dev/null &
  running=$!
  trap 'kill $running 2>/dev/null; wait; kill_leftovers "$name"; exit 143' TERM
  timeout "${step_minutes[$name]}m" tail --pid $running --sleep-interval 0.2 -f /dev/null &
  if wait $!; then
    wait $running || status=$?
  else
    "$STEP_SAVE_STACKS" "the step ran for ${step_minutes[$name]} minutes"
    kill $running 2>/dev/null || true
    wait $running || true
    status=124
  fi
  kill_leftovers "$name"
  if [ $status = 124 ]; then
    result="TIMED OUT"
  elif [ $status != 0 ]; then
    result="FAILED with status $status"
  fi
  cpu=$(($(cpu_seconds "$worker") - cpu))
  print_times "$name" $((SECONDS - began)) $cpu "$result" | tee "$own/line"
  [ $status != 0 ] || cp "$own/line" "$(record_of "$name")"
}

# steps_of_kind ordinary|background|exclusive: prints the unfinished steps of one kind.
steps_of_kind() {
  local name
  for name in $(unfinished_steps "${step_names[@]}"); do
    [ "${step_kind[$name]:-ordinary}" != "$1" ] || echo "$name"
  done
}

# Runs one of the two workers, which executes each step that no other worker has claimed, and the background steps last.
run_free_steps() {
  local name order=(cat tac)
  for name in $(steps_of_kind ordinary | "${order[STEP_WORKER]}") $(steps_of_kind background); do
    ! mkdir "$step_results/$name" 2>/dev/null || run_step "$name" passed
  done
}

# Runs the third worker. Without the idle scheduling policy, it leaves its steps to the other two.
run_background_steps() {
  local name worker=$BASHPID
  for name in $(steps_of_kind background); do
    chrt --idle --pid 0 "$worker" || return 0
    ! mkdir "$step_results/$name" 2>/dev/null || run_step "$name" "passed in the background"
  done
}

run_exclusive_steps() {
  local name
  for name in $(steps_of_kind exclusive); do
    mkdir "$step_results/$name"
    run_step "$name" passed
  done
}

# Runs each step once, even after a failure, and prints a summary. Fails if any step failed or timed out.
run_steps() {
  local name worker failed workers=()
  step_results=$(mktemp -d)
  mkdir -p "$step_logs" "${step_records:-$step_results}"
  trap 'kill "${workers[@]}" 2>/dev/null; wait; rm -rf "$step_results"; exit 130' INT TERM HUP
  for worker in 0 1; do
    STEP_WORKER=$worker run_free_steps &
    workers+=($!)
  done
  run_background_steps &
  workers+=($!)
  wait "${workers[@]}"
  run_exclusive_steps &
  workers=($!)
  wait "${workers[@]}"

  failed=$(unfinished_steps "${step_names[@]}" | xargs)
  printf '\nSummary (the logs are in %s):\n' "$step_logs"
  for name in "${step_names[@]}"; do
    cat "$step_results/$name/line" 2>/dev/null || sed 's/$/ in an earlier run/' "$(record_of "$name")"
  done
  # The failures come last, because a CI service may show only the end of the output.
  for name in $failed; do
    printf '\n--- the end of %s, and its first failures\n' "$step_logs/$name.log"
    tail -n 60 "$step_logs/$name.log"
    grep -aE -m 3 -A 12 '^(FAILED|TIMED OUT) ' "$step_logs/$name.log" || true
    grep -as -m 1 -A 80 'Java-level deadlock' "$step_logs/$name.stacks.log" || true
  done
  rm -rf "$step_results"
  [ -z "$failed" ] || fail "$failed"
}
