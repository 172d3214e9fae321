# shellcheck shell=bash
# Sourced by .ci/run and .ci/long: named steps that run two at a time, each with a timeout and a log file.

step_names=()
declare -A step_minutes step_command
step_logs=target/ci

# step NAME MINUTES COMMAND: declares a step. Steps start in the order of their declaration, so declare the
# longest first. COMMAND is a line of Bash.
step() {
  step_names+=("$1")
  step_minutes[$1]=$2
  step_command[$1]=${*:3}
}

list_steps() {
  local name
  for name in "${step_names[@]}"; do
    printf '%-18s %s\n' "$name" "${step_command[$name]}"
  done
}

# select_steps [NAME...]: keeps only the named steps, or all if none is named.
select_steps() {
  local name
  for name; do
    [ -n "${step_command[$name]:-}" ] || fail "there is no step '$name'. The steps are: ${step_names[*]}"
  done
  [ $# = 0 ] || step_names=("$@")
}

# Runs one of the two workers, which executes each step that the other worker has not claimed.
run_free_steps() {
  local name began status result running=
  trap 'kill $running 2>/dev/null; wait; exit 143' TERM
  for name in "${step_names[@]}"; do
    mkdir "$step_results/$name" 2>/dev/null || continue
    began=$SECONDS status=0
    # timeout signals the step's whole process group, and gives the step 30 s to stop its servers.
    timeout -k 30 "${step_minutes[$name]}m" bash -euo pipefail -c "${step_command[$name]}" \
      >"$step_logs/$name.log" 2>&1 </dev/null &
    running=$!
    wait $running || status=$?
    case $status in
      0) result=passed ;;
      124) result="FAILED: timed out (the step's limit is ${step_minutes[$name]} min)" ;;
      *) result="FAILED with status $status" ;;
    esac
    printf '%-18s %5d s  %s\n' "$name" $((SECONDS - began)) "$result" | tee "$step_results/$name/line"
  done
}

# Runs all steps, even after a failure, and prints a summary. Fails if any step failed.
run_steps() {
  local name digit failed=0 workers=()
  mkdir -p "$step_logs"
  step_results=$(mktemp -d)
  for digit in 0 5; do
    PORT_DIGIT=$digit run_free_steps &
    workers+=($!)
  done
  trap 'kill "${workers[@]}" 2>/dev/null; wait; exit 130' INT TERM HUP
  wait "${workers[@]}"
  for name in "${step_names[@]}"; do
    grep -qs ' passed$' "$step_results/$name/line" && continue
    failed=$((failed + 1))
    printf '\n--- the end of %s\n' "$step_logs/$name.log"
    tail -n 80 "$step_logs/$name.log"
  done
  printf '\nSummary (the logs are in %s):\n' "$step_logs"
  for name in "${step_names[@]}"; do
    cat "$step_results/$name/line"
  done
  rm -rf "$step_results"
  [ $failed = 0 ] || fail "$failed of ${#step_names[@]} steps"
}
