# Sourced by ./trimaran package: creates a distribution archive from the current build.

# The JDK modules that the jars need, and the diagnostic tools for inspecting a running node.
modules=java.base,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.sql
modules=$modules,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.net,jdk.unsupported

package_usage() {
  cat <<'END'
Usage: trimaran package [--runtime | --image] [--no-aot] [DIRECTORY]
Creates a distribution archive, which needs only Java 25 or newer, and its SHA-256 checksum.
      [DIRECTORY]   Output directory (default: target).
      --runtime     Include a Java runtime for this machine's operating system and architecture.
                    That runtime is used unless TRIMARAN_JAVA_HOME is set.
      --image       Create an OCI image for Docker, Podman or containerd instead. Requires Linux.
      --no-aot      Omit the AOT caches (about 160 MB). The result is reproducible, but starts more slowly.

Example:
  trimaran package --runtime dist
END
}

package() {
  form=
  target=
  aot=yes
  for word; do
    case $word in
      -h | --help) package_usage && return ;;
      --runtime) [ -n "$form" ] || form=runtime ;;
      --image) form=image ;;
      --no-aot) aot= ;;
      -*) package_usage >&2 && exit 2 ;;
      *)
        [ -z "$target" ] || { package_usage >&2 && exit 2; }
        target=$word
        ;;
    esac
  done
  [ "$form" != image ] || [ "$(uname -s)" = Linux ] || fail "an image can be built only on Linux, because it includes this machine's C library"
  target=${target:-$root/target}
  mkdir -p "$target" || exit 1
  version=$(sed -n 's#.*/trimaran-cli-\(.*\)\.jar$#\1#p' "$out/$generation/jars")
  name=trimaran-$version
  platform=$(uname -s | tr '[:upper:]' '[:lower:]')-$(uname -m)
  stage=$out/package.$$
  trap 'rm -rf "$stage"' EXIT
  trap 'exit 130' INT TERM HUP
  umask 022
  mkdir -p "$stage/$name/bin" "$stage/$name/lib"
  fill "$stage/$name"
  [ -z "$form" ] || add_runtime "$stage/$name"
  [ -z "$aot" ] || add_caches "$stage/$name"
  if [ "$form" = image ]; then
    . "$root/packaging/scripts/image.sh"
    file=$name-$platform.oci.tar
    make_image "$stage/$name" "$stage/$file"
  else
    file=$name${form:+-$platform}.tar.gz
    pack "$stage" 0 -cf "$stage/${file%.gz}" "$name"
    gzip -n "$stage/${file%.gz}"
  fi
  mv -f "$stage/$file" "$target/"
  (cd "$target" && checksum "$file" >"$file.sha256")
  printf '%s\n' "$target/$file"
}

fill() {
  cp "$root/trimaran" "$root/trimaran.cmd" "$1/bin/"
  cp -r "$root/packaging/scripts/jvm" "$1/lib/"
  cp "$root/packaging/scripts/find-jdk.sh" "$root/packaging/scripts/train.sh" "$1/lib/"
  cp -r "$root/LICENSE" "$root/CHANGELOG.md" "$root/docs" "$root/packaging/distribution/README.txt" "$1/"
  (cd "$1" && find CHANGELOG.md docs -name '*.md') | while IFS= read -r page; do
    without_source_links "$page" <"$root/$page" >"$1/$page"
  done
  cp -r "$root/packaging/distribution/licenses" "$1/licenses"
  cp -r "$root/server/src/operating" "$1/share"
  for list in jars cli.jars server.jars; do
    sed 's#.*/#lib/#' "$out/$generation/$list" >"$1/lib/$list"
  done
  while IFS= read -r jar; do
    cp "$out/$jar" "$1/lib/"
    has_licence "${jar##*/}"
  done <"$out/$generation/jars"
}

# without_source_links PAGE: replaces each link to a file that the archive lacks with the link's text.
without_source_links() {
  awk -v directory="${1%"${1##*/}"}" '{ text = text $0 "\n" }
    END {
      while (match(text, /\[[^][]*\]\([^)]*\)/)) {
        printf "%s", substr(text, 1, RSTART - 1)
        link = substr(text, RSTART, RLENGTH)
        text = substr(text, RSTART + RLENGTH)
        end = index(link, "](")
        path = directory substr(link, end + 2)
        while (sub(/[^.\/]+\/\.\.\//, "", path)) {}
        printf "%s", path ~ /^(docs\/|CHANGELOG|LICENSE|https?:|#)/ ? link : substr(link, 2, end - 2)
      }
      printf "%s", text
    }'
}

# Fails unless the table of licenses has a pattern that matches the jar's name.
has_licence() {
  case $1 in
    trimaran-*) return ;;
  esac
  while read -r library _; do
    # shellcheck disable=SC2254 # a pattern
    case $1 in
      $library) return ;;
    esac
  done <"$root/packaging/distribution/licenses/README"
  fail "packaging/distribution/licenses/README has no license for $1"
}

add_runtime() {
  [ -x "$jdk/bin/jlink" ] || fail "$jdk has no jlink: export TRIMARAN_JAVA_HOME=/path/to/a/full/jdk"
  "$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 --add-modules "$modules" --strip-java-debug-attributes \
    --no-header-files --no-man-pages --output "$1/runtime" >"$stage/jlink.log" 2>&1 ||
    fail "jlink failed: $(cat "$stage/jlink.log")"
  chmod -R u+w "$1/runtime"
}

# The JVM may reject an AOT cache if the jars had other timestamps during the training.
add_caches() {
  set_timestamps "$1"
  trainer=$jdk
  [ -z "$form" ] || trainer=$1/runtime
  TRIMARAN_JAVA_HOME=$trainer "$1/bin/trimaran" train >/dev/null ||
    { tail -n 20 "$1/lib/training.log" >&2; fail "use --no-aot to package without the AOT caches"; }
  rm "$1/lib/training.log"
}

set_timestamps() {
  find "$@" -exec env TZ=UTC touch -h -t 202611010000 {} +
}

# pack DIRECTORY OWNER -cf|-rf ARCHIVE NAME...
# Equal files give an equal archive: names are sorted, and all files have the same timestamp and owner.
pack() (
  case $(tar --version) in
    *GNU*) owner="--format=ustar --owner=$2 --group=0" ;;
    *busybox*) owner= ;; # It cannot set the owner.
    *) owner="--format=ustar --uid $2 --gid 0" ;;
  esac
  how=$3
  archive=$4
  cd "$1"
  shift 4
  set_timestamps "$@"
  find "$@" | LC_ALL=C sort >"$stage/files"
  # shellcheck disable=SC2086 # flags are words
  tar --numeric-owner $owner --no-recursion "$how" "$archive" -T "$stage/files"
)

checksum() {
  if command -v sha256sum >/dev/null; then
    sha256sum "$1"
  else
    shasum -a 256 "$1"
  fi
}
