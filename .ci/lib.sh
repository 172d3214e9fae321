# Shared functions for the check scripts: captions, assertions, free ports and package installation.

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

check() {
  echo "check: $*"
}

# timed COMMAND...
timed() {
  local began=$SECONDS
  "$@"
  echo "ci: $1 took $((SECONDS - began)) s"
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

# free_base NODES: prints a port base at which all ports of NODES nodes are free: the client and peer ports, the cache's
# three ports, and the dashboard and event store ports. All are below Linux's ephemeral range. The ports end in 0 to 4,
# or in 5 to 9 with PORT_DIGIT=5, so that two concurrent checks never collide.
free_base() {
  local nodes=$1 base i taken
  while :; do
    base=$((20000 + RANDOM % 800 * 10 + ${PORT_DIGIT:-0}))
    taken=
    for ((i = 0; i < nodes; i++)); do
      for port in 0 1 4000 4622 4623 4691 -266; do
        port=$((base + 10 * i + port))
        if (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then taken=yes; fi
      done
    done
    [ -n "$taken" ] || break
  done
  echo "$base"
}

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# Debian starts a server when its package is installed. A policy-rc.d that exits with 101 prevents that.
install_packages() {
  local policy=/usr/sbin/policy-rc.d made=
  if [ ! -e "$policy" ]; then
    printf '#!/bin/sh\nexit 101\n' | as_root tee "$policy" >/dev/null
    as_root chmod +x "$policy"
    made=yes
  fi
  as_root apt-get update -q
  DEBIAN_FRONTEND=noninteractive as_root apt-get install -q -y --no-install-recommends "$@"
  [ -z "$made" ] || as_root rm -f "$policy"
}

# pom_value ELEMENT: prints the text of the first such element in the root POM.
pom_value() {
  sed -n "/<$1>/{s#.*<$1>\(.*\)</$1>.*#\1#p;q;}" pom.xml
}
