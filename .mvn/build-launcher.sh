# Sourced by ./trimaran when a source is newer than the build. build_alone creates a new generation of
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
        fail "a source is newer than the build, and you can't write to $place: run this once as" \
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
  kill $holding $trained 2>/dev/null || true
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
  [ ! -t 2 ] || echo "trimaran: building (the first build takes a few minutes) ..." >&2
  rm -f "$root"/cli/target/trimaran-cli-*.jar # a jar of another version may be left over
  if ! (cd "$root" && JAVA_HOME=$jdk mvn -q -B -T2 -Dlauncher -Dmaven.test.skip=true \
    -pl cli -am package) >"$out/build.log" 2>&1 </dev/null; then
    rm -rf "$new"
    grep -v '^\[WARNING\]' "$out/build.log" | tail -n 30 >&2
    fail "the build failed; the full output is in $out/build.log"
  fi
  collect
  train
  printf '%s\n' "$generation" >"$out/current.$$"
  mv -f "$out/current.$$" "$out/current"
  tidy
}

# Copies the jars of the class path below $out, so that the checkout can be moved, and run by users
# who can't read Maven's repository. Third-party jars are shared by the generations.
collect() {
  mkdir -p "$out/lib"
  { printf '%s:' "$root"/cli/target/trimaran-cli-*.jar && cat "$root/cli/target/runtime.classpath"; } |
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
  # Client subcommands do not log, and they start faster without the logging libraries.
  grep -v -e /logback- -e /slf4j- "$new/jars" >"$new/cli.jars"
}

# Creates a single jar for the client subcommands. If that fails, they run from the jar list.
join() {
  picocli=$out/$(grep /picocli- "$new/cli.jars") || true
  others=$(sed -e '/picocli-/d' -e "s#^$generation/##" -e 's#^lib/#../lib/#' "$new/cli.jars")
  choose kv
  "$jdk/bin/java" -cp "$classpath" dev.trimaran.cli.CommandJar "$picocli" "$others" "$new/draft.jar" \
    >>"$log" 2>&1 </dev/null || rm -f "$new/draft.jar"
  [ ! -s "$new/draft.jar" ] || mv "$new/draft.jar" "$new/cli.jar"
}

# Runs one node and a few subcommands, and saves the classes that they load as class data archives. The archives
# reduce the startup work of a node to half, and that of a subcommand to a fifth. They are optional: if
# this step fails, everything runs without them.
train() {
  log=$new/training.log
  : >"$log"
  join
  port=$((20000 + $$ % 1600 * 6))
  choose server
  # shellcheck disable=SC2086 # flags are words
  "$jdk/bin/java" $flags "-XX:ArchiveClassesAtExit=$new/server.draft" -cp "$classpath" "$main" \
    server --name n1 --data-dir "$new/training" --roles kv,events,cache \
    --listen-client "127.0.0.1:$port" --listen-peer "127.0.0.1:$((port + 1))" \
    --events-listen "127.0.0.1:$((port + 2))" --cache-listen "127.0.0.1:$((port + 3))" \
    --cache-vnodes 1 --cache-cluster-listen "127.0.0.1:$((port + 4))" \
    --cache-bus-listen "127.0.0.1:$((port + 5))" \
    >>"$log" 2>&1 </dev/null &
  trained=$!
  # Another server may own the port, so write only after this node has reported that it is ready.
  tries=0
  until [ "$(grep -c '^ready: n1' "$log")" = 3 ]; do
    tries=$((tries + 1))
    [ $tries -lt 300 ] && kill -0 "$trained" 2>/dev/null || break
    sleep 0.2
  done
  if [ $tries -lt 300 ] && kill -0 "$trained" 2>/dev/null; then
    learn kv <<'EOF'
kv put hello world
kv get hello
kv get --prefix h -o json
kv txn --if mod(hello)>0
kv del hello --prev-kv
kv get hello
kv lease grant 60
kv lease revoke 1
cache set hello world
cache get hello
ring show
member list
status
help
version
EOF
    learn stream <<'EOF'
stream append hello Greeted {}
stream read hello
stream list -o json
EOF
    kill "$trained" 2>/dev/null || true
  fi
  wait "$trained" || true
  trained=
  for kind in server.jsa cli.aot grpc.aot; do
    [ ! -s "$new/${kind%.*}.draft" ] || mv "$new/${kind%.*}.draft" "$new/$kind"
  done
  rm -rf "$new/training" "$new"/*.draft
}

# learn SUBCOMMAND: runs the commands on standard input and saves the class data archive that SUBCOMMAND uses.
learn() {
  choose "$1"
  # shellcheck disable=SC2086 # flags are words
  TRIMARAN_ENDPOINTS=127.0.0.1:$port TRIMARAN_EVENTS_ENDPOINTS=127.0.0.1:$((port + 2)) \
    TRIMARAN_CACHE_ENDPOINT=127.0.0.1:$((port + 3)) \
    "$jdk/bin/java" $flags "-XX:AOTCacheOutput=$loads.draft" -cp "$classpath" \
    dev.trimaran.cli.Training >>"$log" 2>&1 || true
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
