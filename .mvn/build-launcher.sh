# Sourced by ./trimaran when a source is newer than the build. build_alone makes a new generation of
# jars in $out, and leaves its name in $generation.

build_alone() {
  check_writable
  need_maven || exit 1
  # What is built is for all who may read the checkout.
  own_umask=$(umask)
  umask 022
  mkdir -p "$out"
  lock
  is_fresh || build
  unlock
  umask "$own_umask"
}

# Every directory that the build writes to: the checkout may be another user's, or mounted read-only.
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
          "the checkout's owner, or set TRIMARAN_NO_BUILD=1 to run what was built before"
      fi
      fail "nothing is built yet, and you can't write to $place: run this once as the checkout's" \
        "owner, or copy the checkout to a place of your own"
    fi
  done
}

# One launcher builds, the others wait for it. The lock is a directory with one file, named by the
# number of its owner, who touches it every few seconds: one that is older than a minute was left behind.
# A directory that isn't empty can't be removed, so nobody takes the lock from a new owner by mistake.
lock() {
  lock=$out/building
  waits=
  until mkdir "$lock" 2>/dev/null && touch "$lock/$$" 2>/dev/null && [ "$(ls "$lock")" = $$ ]; do
    rm -f "$lock/$$"
    find "$lock" -type f -mmin +1 -exec rm -f {} + 2>/dev/null || true
    if ! rmdir "$lock" 2>/dev/null; then
      [ -n "$waits" ] || [ ! -t 2 ] || echo "trimaran: another command builds; waiting ..." >&2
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
  # Files from the future, as a wrong clock or an archive leaves them, must not ask for each build.
  latest=$(newer_than "$new/stamp" -exec ls -dt {} + | head -n 1)
  [ -z "$latest" ] || touch -r "$latest" "$new/stamp" || true
  [ ! -t 2 ] || echo "trimaran: building (a minute the first time) ..." >&2
  rm -f "$root"/cli/target/trimaran-cli-*.jar # one of another version may lie there
  if ! (cd "$root" && JAVA_HOME=$jdk mvn -q -B -T2 -Dlauncher -Dmaven.test.skip=true \
    -pl cli -am package) >"$out/build.log" 2>&1 </dev/null; then
    rm -rf "$new"
    grep -v '^\[WARNING\]' "$out/build.log" | tail -n 30 >&2
    fail "the build failed; its whole output is in $out/build.log"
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
  # A verb logs nothing, and starts faster without.
  grep -v -e /logback- -e /slf4j- "$new/jars" >"$new/cli.jars"
}

# Makes the jar of the verbs; without it they run from the list.
join() {
  picocli=$out/$(grep /picocli- "$new/cli.jars") || true
  others=$(sed -e '/picocli-/d' -e "s#^$generation/##" -e 's#^lib/#../lib/#' "$new/cli.jars")
  choose kv
  "$jdk/bin/java" -cp "$classpath" dev.trimaran.cli.CommandJar "$picocli" "$others" "$new/draft.jar" \
    >>"$log" 2>&1 </dev/null || rm -f "$new/draft.jar"
  [ ! -s "$new/draft.jar" ] || mv "$new/draft.jar" "$new/cli.jar"
}

# Runs one node and a few verbs once, and keeps what their JVMs loaded as archives: a node then
# starts with half the work, a verb with a fifth. Where anything fails there is no archive, and all
# runs without.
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
  # Another's node may have the port: only this one is written to.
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

# learn VERB: archives what the verbs on standard input load, for all verbs that run as VERB does.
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
