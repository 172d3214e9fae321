# Shared functions for the check scripts: captions, assertions, waiting, free ports and package installation.

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

check() {
  echo "check ($SECONDS s): $*"
}

# cpu_seconds PID: prints the user and system time of the process's descendants that have exited.
cpu_seconds() {
  sed 's/.*) //' "/proc/$1/stat" | awk -v hertz="$(getconf CLK_TCK)" '{ print int(($14 + $15) / hertz) }'
}

# print_times NAME SECONDS CPU-SECONDS RESULT
print_times() {
  printf '%-26s %5d s %5d s CPU  %s\n' "$@"
}

# timed NAME COMMAND...
timed() {
  local began=$SECONDS cpu
  cpu=$(cpu_seconds $$)
  "${@:2}"
  print_times "$1" $((SECONDS - began)) $(($(cpu_seconds $$) - cpu)) passed
}

# same EXPECTED ACTUAL
same() {
  [ "$1" = "$2" ] || fail "expected '$1', got '$2'"
}

# has TEXT PART
has() {
  case $1 in
    *"$2"*) ;;
    *) fail "'$2' is not in '$1'" ;;
  esac
}

# fail_as STATUS MESSAGE...: fails. For the status 124 of a timeout, it first saves the stacks.
fail_as() {
  [ "$1" = 124 ] || fail "${@:2}"
  echo "TIMED OUT: ${*:2}" >&2
  [ -z "${STEP_STACKS:-}" ] || "$STEP_SAVE_STACKS" "${*:2}"
  exit 124
}

# await DESCRIPTION COMMAND...: repeats the command until it succeeds, for at most 90 seconds.
await() {
  local deadline=$((SECONDS + 90))
  until "${@:2}"; do
    ((SECONDS < deadline)) || fail_as 124 "waiting until $1"
    sleep 0.1
  done
}

# alive PID COMMAND...: a condition for await, which ends the wait if the process has exited.
alive() {
  [ -d "/proc/$1" ] || fail "process $1 has exited"
  "${@:2}"
}

# prints TEXT COMMAND...: a condition for await.
prints() {
  [[ $("${@:2}" 2>/dev/null) = *"$1"* ]]
}

# free_base NODES: prints a port base at which all ports of NODES nodes are free: the client and peer ports, the cache's
# three ports, and the dashboard and event store ports. Each of CI's two workers has five bases, which the Java class
# FreePorts leaves to the scripts.
free_base() {
  local first=$RANDOM try base i port
  for try in 0 1 2 3 4; do
    base=$((23300 + ${STEP_WORKER:-0} * 500 + (first + try) % 5 * 100))
    for ((i = 0; i < $1; i++)); do
      for port in 0 1 4000 4622 4623 4691 -266; do
        if (: <"/dev/tcp/127.0.0.1/$((base + 10 * i + port))") 2>/dev/null; then continue 3; fi
      done
    done
    echo "$base"
    return
  done
  fail "no port base near $base is free; stop the servers that earlier checks left running"
}

# lock_default_ports ARGUMENT...: starts this script again, once no other check uses the default ports.
lock_default_ports() {
  [ -z "${HAS_DEFAULT_PORTS:-}" ] || return 0
  HAS_DEFAULT_PORTS=yes exec flock --close .ci/lib.sh ".ci/${0##*/}" "$@"
}

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# Debian starts a server when its package is installed. A policy-rc.d that exits with 101 prevents that.
install_packages() {
  local policy=/usr/sbin/policy-rc.d made='' status=0
  if [ ! -e "$policy" ]; then
    printf '#!/bin/sh\nexit 101\n' | as_root tee "$policy" >/dev/null
    as_root chmod +x "$policy"
    made=yes
  fi
  as_root apt-get update -q &&
    DEBIAN_FRONTEND=noninteractive as_root apt-get install -q -y --no-install-recommends "$@" || status=$?
  [ -z "$made" ] || as_root rm -f "$policy"
  return $status
}

# pom_value ELEMENT: prints the text of the first such element in the root POM.
pom_value() {
  sed -n "/<$1>/{s#.*<$1>\(.*\)</$1>.*#\1#p;q;}" pom.xml
}

# Prints the version that this checkout builds.
project_version() {
  sed -n 's/^-Drevision=//p' .mvn/maven.config
}

# The releases and their commits, oldest first.
releases=(0.1.0=94553e1 0.2.0=6d71989 0.3.0=528c051 0.4.0=0bab055d9 0.5.0=89e8945ed 0.6.0=2b22e380f 0.7.0=f93007ce0
  0.8.0=c0412c9b7)
last_release=${releases[${#releases[@]} - 1]%=*}

# Prints JVM flags that make a short run cheaper. With the default sizes, loading and compiling classes triggers full
# collections. Mapping the class archive at its preferred address saves rewriting every pointer in it.
startup_flags() {
  echo "$(pom_value huge.pages) -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m" \
    "-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"
}

# Prints the directories of the Maven modules.
modules() {
  sed -n 's#.*<module>\(.*\)</module>.*#\1#p' pom.xml
}

# mirror_repository DIRECTORY: mirrors the user's Maven repository with symbolic links, except for Trimaran's artifacts.
mirror_repository() {
  local user=$HOME/.m2/repository
  rm -rf "$1"
  mkdir -p "$user/dev" "$1/dev"
  find "$user" -mindepth 1 -maxdepth 1 ! -name dev -exec ln -s {} "$1/" \;
  find "$user/dev" -mindepth 1 -maxdepth 1 ! -name trimaran -exec ln -s {} "$1/dev/" \;
}

# extract_files PAGE DIRECTORY: writes each code block that has a title to the file of that name.
extract_files() {
  awk -F'"' -v root="$2/" '
    /^```.* title="/ { file = root $2; system("mkdir -p \"$(dirname \"" file "\")\""); next }
    /^```/ { file = "" }
    file { print > file }' "$1"
}
