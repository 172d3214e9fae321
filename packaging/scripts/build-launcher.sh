# Sourced by ./trimaran when the JDK or a source has changed since the build. build_alone creates a new generation of
# jars in $out and sets $generation to its name.

build_alone() {
  check_writable
  need_maven || exit 1
  # The build output must be readable by every user who can read the checkout.
  own_umask=$(umask)
  umask 022
  mkdir -p "$out"
  lock
  is_fresh || build
  unlock
  umask "$own_umask"
}

# create_pending_caches SUBCOMMAND...
create_pending_caches() {
  . "$root/packaging/scripts/train.sh"
  lock
  (
    unset TRIMARAN_JAVA_OPTS # The caches also serve later commands, with other options.
    archive_listed_classes "$@"
  )
  unlock
}

# train_for_benchmark ARGUMENT...: a benchmark must measure the caches that an archive has.
train_for_benchmark() {
  case " $* " in
    " bench " | " bench help "* | " bench report "* | *" -h "* | *" --help "*) return ;;
  esac
  if [ -n "${TRIMARAN_NO_BUILD:-}" ] || [ ! -w "$out/$generation" ]; then
    echo "trimaran: this build's servers warm up more slowly than an archive's until 'trimaran train' has run" >&2
    return
  fi
  . "$root/packaging/scripts/train.sh"
  lock
  if [ -f "$out/$generation/short-training" ]; then
    echo "trimaran: completing the AOT training for the benchmark (about a minute, once per build) ..." >&2
    train || fail "the training failed; see $log, or set TRIMARAN_NO_BUILD=1 to measure without it"
  fi
  unlock
}

# Checks every directory that the build writes to. The checkout may belong to another user or be read-only.
check_writable() {
  for place in "$out" "$root"/*/pom.xml "$root"/*/*/pom.xml; do
    case $place in
      */pom.xml) place=${place%/pom.xml}/target/classes ;;
    esac
    while [ ! -e "$place" ]; do
      place=${place%/*}
    done
    if [ ! -w "$place" ]; then
      if is_built; then
        fail "a source is newer than the build, or the JDK has changed, and you can't write to $place: run this once as" \
          "the checkout's owner, or set TRIMARAN_NO_BUILD=1 to use the existing build"
      fi
      fail "nothing is built yet, and you can't write to $place: run this once as the checkout's" \
        "owner, or copy the checkout to a writable directory"
    fi
  done
}

# Only one launcher builds at a time. The lock is a directory with one file, named after the owner's process ID.
# The owner touches the file every few seconds, so a file older than a minute is stale. rmdir fails on a
# non-empty directory, which prevents a launcher from removing the lock of a new owner.
lock() {
  lock=$out/building
  waits=
  until mkdir "$lock" 2>/dev/null && touch "$lock/$$" 2>/dev/null && [ "$(ls "$lock")" = $$ ]; do
    rm -f "$lock/$$"
    find "$lock" -type f -mmin +1 -exec rm -f {} + 2>/dev/null || true
    if ! rmdir "$lock" 2>/dev/null; then
      [ -n "$waits" ] || [ ! -t 2 ] || echo "trimaran: waiting for another command to finish building ..." >&2
      waits=yes
      sleep 0.3
    fi
    touch "$out/probe.$$" || fail "can't write to $out"
    rm "$out/probe.$$"
  done
  trained=
  progress=
  while kill -0 $$ && touch -c "$lock/$$"; do
    sleep 5
  done >/dev/null 2>&1 </dev/null &
  holding=$!
  trap unlock EXIT
  trap 'exit 130' INT TERM HUP
}

unlock() {
  trap - EXIT INT TERM HUP
  # shellcheck disable=SC2086 # numbers are words
  kill $holding $trained $progress 2>/dev/null || true
  wait "$holding" 2>/dev/null || true
  { rm -f "$lock/$$"; rmdir "$lock"; } 2>/dev/null || true
}

build() {
  generation=$(date +%Y%m%d-%H%M%S)-$$
  new=$out/$generation
  mkdir "$new"
  : >"$new/stamp"
  # Files with future timestamps, from a wrong clock or an archive, must not trigger a build on every run.
  latest=$(newer_than "$new/stamp" -exec ls -dt {} + | head -n 1)
  [ -z "$latest" ] || touch -r "$latest" "$new/stamp" || true
  [ ! -t 2 ] || echo "trimaran: building (the first build takes a minute or two) ..." >&2
  if ! run_maven; then
    rm -rf "$new"
    grep -vE '^\[(INFO|WARNING)\]' "$out/build.log" | tail -n 30 >&2
    fail "the build failed; the full output is in $out/build.log"
  fi
  collect
  printf '%s\n' "$jdk_version" >"$new/jdk"
  . "$root/packaging/scripts/train.sh"
  train_briefly || true # Everything also runs without the AOT caches.
  printf '%s\n' "$generation" >"$out/current.$$"
  mv -f "$out/current.$$" "$out/current"
  tidy
}

run_maven() {
  : >"$out/build.log"
  if [ -t 2 ]; then
    while sleep 1 && kill -0 $$ 2>/dev/null; do
      show_progress
    done >&2 </dev/null &
    progress=$!
  fi
  maven_status=0
  (cd "$root" && JAVA_HOME=$jdk mvn -B -T2 -Dmaven.test.skip=true -pl cli -am package) \
    >"$out/build.log" 2>&1 </dev/null || maven_status=$?
  if [ -n "$progress" ]; then
    kill "$progress"
    wait "$progress" 2>/dev/null
    progress=
    show_progress >&2
    echo >&2
  fi
  return $maven_status
}

# Overwrites the terminal's current line with what Maven has logged so far.
show_progress() {
  awk '/ Downloaded from / {
      sub(/.*\(/, "")
      megabytes += $1 / ($2 ~ /^MB/ ? 1 : $2 ~ /^kB/ ? 1000 : 1000000)
    }
    / Building .*\[[0-9]+\/[0-9]+\]/ { split($NF, module, /[^0-9]+/) }
    END {
      printf "\rtrimaran: %s%d MB downloaded", module[2] ? "module " module[2] " of " module[3] ", " : "", megabytes
    }' "$out/build.log"
}

# Copies the jars of the class path below $out, so that the checkout can be moved, and run by users
# who can't read Maven's repository. Third-party jars are shared by the generations.
collect() {
  mkdir -p "$out/lib"
  # A jar of another version may be left over.
  own=$(ls -t "$root"/cli/target/trimaran-cli-*.jar | grep -v -e '-sources\.jar$' | head -n 1)
  { printf '%s:' "$own" && cat "$root/cli/target/runtime.classpath"; } |
    tr ':' '\n' | while IFS= read -r jar || [ -n "$jar" ]; do
    name=${jar##*/}
    case $jar in
      "$root"/*) copy=$generation/$name ;;
      *) copy=lib/$name ;;
    esac
    cmp -s "$jar" "$out/$copy" || {
      cp "$jar" "$out/copy.$$"
      chmod 644 "$out/copy.$$"
      mv -f "$out/copy.$$" "$out/$copy"
    }
    printf '%s\n' "$copy"
  done >"$new/jars"
  # Client subcommands do not log, and they start faster without a logging backend.
  grep -v /logback- "$new/jars" >"$new/cli.jars"
  # A server gets only its own dependencies, in the versions that the whole command uses.
  { echo /trimaran-server-0 && tr ':' '\n' <"$root/server/target/runtime.classpath"; } |
    sed 's#.*/#/#; s/-[0-9].*/-[0-9]/' >"$new/server.names"
  grep -f "$new/server.names" "$new/jars" >"$new/server.jars"
  rm "$new/server.names"
}

# Keeps the last three generations, and the jars that they name.
tidy() {
  for old in $(cd "$out" && ls -d 2*/ | sort -r | tail -n +4); do
    rm -rf "${out:?}/$old"
  done
  for jar in "$out"/lib/*.jar; do
    grep -qFx "lib/${jar##*/}" "$out"/2*/jars || rm -f "$jar"
  done
}
