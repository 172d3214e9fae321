#!/bin/sh
# Run by "mvn package": creates the same archive as "./trimaran package --no-aot", from the jars of the current build.
# shellcheck disable=SC1091,SC2034 # The launcher's functions read the variables.
set -eu
unset CDPATH
root=$(cd ../.. && pwd -P)
out=$root/packaging/distribution/target/jars
generation=own
new=$out/$generation

fail() {
  printf '%s\n' "$*" >&2
  exit 1
}

. "$root/packaging/scripts/build-launcher.sh"
. "$root/packaging/scripts/package.sh"
mkdir -p "$new"
collect
package --no-aot "$root/packaging/distribution/target"
