# shellcheck shell=sh disable=SC2154,SC2086 # The launcher sets the variables, and $flags is a list of words.
# Sourced by the launcher: creates the JVM's ahead-of-time (AOT) caches in $out/$generation. The JVM ignores a
# cache that was created by another JDK, and the launcher ignores a cache that is older than a jar.
#
# A build does the short training. Its caches hold loaded and linked classes, which make a start quick. The
# full training also sends a load, and adds the JIT profiles that shorten a server's warm-up.

train_command() {
  if [ $# != 0 ]; then
    cat <<'END'
Usage: trimaran train
Recreates the AOT caches that shorten startup and warm-up. Run it after changing the JDK. It runs a
temporary cluster on loopback for about a minute, and needs write access to the installation.

Example:
  trimaran train
END
    case $1 in
      -h | --help) return ;;
      *) exit 2 ;;
    esac
  fi
  [ -w "$out/$generation" ] || fail "can't write to $out/$generation; run this as the installation's owner"
  trained=
  trap 'kill -9 $trained 2>/dev/null; remove_drafts; exit 130' INT TERM HUP
  train || fail "the training failed; see $log"
  echo "created the AOT caches in $out/$generation"
}

# The full training. Fails unless every cache was created.
train() {
  begin_training full
  run_cluster || { remove_drafts && return 1; }
  install_caches && rm -f "$new/short-training" "$new"/*.pending
}

# The short training runs the cluster only to list the classes that it loads. An edit hardly changes those lists,
# and the JVM skips the names that it cannot find, so the builds of the following week reuse the lists. Each
# cache takes several seconds to create, so it stays pending until a subcommand needs it.
train_briefly() {
  begin_training short
  : >"$new/short-training"
  if [ -z "$(find "$out/server.classes" -mtime -7 2>/dev/null)" ]; then
    run_cluster || { remove_drafts && return 1; }
    for name in cli grpc server; do
      mv -f "$new/$name.draft.classes" "$out/$name.classes" 2>>"$log"
    done
    remove_drafts
  fi
  touch "$new/cli.pending" "$new/grpc.pending" "$new/server.pending"
}

begin_training() {
  training=$1
  new=$out/$generation
  log=$new/training.log
  : >"$log"
  remove_drafts
  [ -f "$new/cli.jar" ] || join
}

remove_drafts() {
  rm -rf "$new/training" "$new"/*.draft*
}

# archive_listed_classes SUBCOMMAND...: creates the subcommands' pending caches concurrently.
archive_listed_classes() {
  for subcommand; do
    choose "$subcommand"
    [ -f "$loads.pending" ] || continue
    (
      draft=$loads.draft.$$
      # By default, the JVM only interprets while it archives.
      if "$jdk/bin/java" $flags -Xshare:dump -Xmixed -XX:TieredStopAtLevel=1 -XX:+AOTClassLinking \
        "-XX:SharedClassListFile=$out/${loads##*/}.classes" "-XX:SharedArchiveFile=$draft" -cp "$classpath"; then
        chmod 644 "$draft" && mv -f "$draft" "$loads.aot"
      else
        rm -f "$draft" "$out/server.classes" # The next build lists the classes again.
      fi
      rm -f "$loads.pending"
    ) >>"$out/$generation/training.log" 2>&1 </dev/null &
    trained="$trained $!"
  done
  [ -z "$trained" ] || wait $trained || true
  trained=
}

# Runs three nodes in one JVM, and some subcommands. Fails if the nodes do not start.
run_cluster() {
  port=$((10000 + $$ % 300 * 30))
  choose server
  # Profile every compiled method, however long the queue of the optimizing compiler is.
  flags="$flags -XX:Tier3DelayOn=100000"
  record dev.trimaran.server.Training "$new/training" $port </dev/null &
  trained=$!
  # Another server may own the ports, so write only after all nine roles have reported that they are ready.
  tries=0
  until has_started; do
    tries=$((tries + 1))
    if [ $tries -gt 300 ] || ! kill -0 $trained 2>/dev/null; then
      break
    fi
    sleep 0.2
  done
  if has_started; then
    exercise
  else
    kill -9 $trained 2>/dev/null || true
  fi
  wait $trained || true
  trained=
  has_started
}

has_started() {
  [ "$(grep -c '^ready: ' "$log")" = 9 ]
}

install_caches() {
  missing=0
  for kind in server cli grpc; do
    if [ -s "$new/$kind.draft" ] && chmod 644 "$new/$kind.draft"; then
      mv -f "$new/$kind.draft" "$new/$kind.aot"
    else
      missing=1
    fi
  done
  remove_drafts
  return $missing
}

# record CLASS ARGUMENT...: replaces this shell with a JVM that writes the chosen AOT cache, or its class list.
record() {
  if [ $training = full ]; then
    # Cached adapters are machine code for this processor, so they would crash an archive on an older one.
    set -- -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching "-XX:AOTCacheOutput=$loads.draft" "$@"
  else
    set -- -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote \
      "-XX:DumpLoadedClassList=$loads.draft.classes" "$@"
  fi
  exec "$jdk/bin/java" $flags "-Dtrimaran.launcher=$new/training/no-server" -cp "$classpath" "$@" >>"$log" 2>&1
}

exercise() {
  # The port layout is described in dev.trimaran.server.Training.
  stores=127.0.0.1:$port,127.0.0.1:$((port + 10)),127.0.0.1:$((port + 20))
  events=127.0.0.1:$((port + 2)),127.0.0.1:$((port + 12)),127.0.0.1:$((port + 22))
  send_load dev.trimaran.benchmarks.events.TrainingLoad "$stores" "$events"
  send_load dev.trimaran.benchmarks.library.ApiTraining "$stores"
  send_load dev.trimaran.benchmarks.cache.cluster.CacheTraining \
    $((port + 3)) $((port + 4)) $((port + 14)) $((port + 24))
  # This launcher makes `up` run its own code without starting a node.
  printf '#!/bin/sh\nexec sleep 1\n' >"$new/training/no-server"
  chmod +x "$new/training/no-server"
  learn stream <<'END' &
stream append hello Greeted {}
stream read hello
stream list -o json
END
  learning=$!
  learn kv <<END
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
up --dir local --port-base $((port + 7)) --cache-port $((port + 9000)) --no-events
END
  wait $learning
  kill $trained 2>/dev/null || true
}

# send_load CLASS ARGUMENT...: runs a load generator. If it fails, the AOT cache only has fewer profiles.
send_load() {
  [ $training = full ] || return 0
  choose bench
  "$jdk/bin/java" $flags -XX:TieredStopAtLevel=1 -cp "$classpath" "$@" >>"$log" 2>&1 </dev/null || true
}

# learn SUBCOMMAND: runs the commands on standard input and creates the AOT cache that SUBCOMMAND uses.
learn() {
  (
    choose "$1"
    cd "$new/training" || exit
    export TRIMARAN_ENDPOINTS="$stores" TRIMARAN_EVENTS_ENDPOINTS="$events"
    export TRIMARAN_CACHE_ENDPOINT="127.0.0.1:$((port + 3))"
    record dev.trimaran.cli.Training
  ) || true
}

# Creates a single jar for the client subcommands. If that fails, they run from the jar list.
join() {
  picocli=$out/$(grep /picocli- "$new/cli.jars") || true
  others=$(sed -e '/picocli-/d' -e "s#^$generation/##" -e 's#^lib/#../lib/#' "$new/cli.jars")
  choose kv
  "$jdk/bin/java" -cp "$classpath" dev.trimaran.cli.CommandJar "$picocli" "$others" "$new/draft.jar" \
    >>"$log" 2>&1 </dev/null || rm -f "$new/draft.jar"
  if [ -s "$new/draft.jar" ]; then
    touch -r "$new/cli.jars" "$new/draft.jar" # In an archive, all files have the same timestamp.
    mv "$new/draft.jar" "$new/cli.jar"
  fi
}
