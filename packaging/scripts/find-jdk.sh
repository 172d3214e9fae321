# Sourced by ./build and ./trimaran. find_jdk prints the home of a JDK 25 or newer. It reads the
# JDK's `release` file and starts no JVM, so it costs a few milliseconds. Only a shim on the PATH has to
# be run.
#
# TRIMARAN_JDK_ROOTS, a colon-separated list of directories that hold JDKs, replaces the usual
# places of the operating system.

# The program that must exist in the bin directory. A runtime-only installation has no compiler.
jdk_program=javac
# The oldest acceptable version. The libraries alone can also be built with JDK 21.
min_jdk=25

jdk_major() {
  [ -f "$1/release" ] && [ -x "$1/bin/$jdk_program" ] || return 1
  while IFS= read -r line; do
    case $line in
      JAVA_VERSION=\"*)
        line=${line#JAVA_VERSION=\"}
        printf '%s' "${line%%[!0-9]*}"
        return 0
        ;;
    esac
  done <"$1/release"
  return 1
}

is_new_enough() {
  major=$(jdk_major "$1") || return 1
  [ -n "$major" ] && [ "$major" -ge $min_jdk ]
}

jdk_roots() {
  if [ -n "${TRIMARAN_JDK_ROOTS+set}" ]; then
    printf '%s' "$TRIMARAN_JDK_ROOTS"
  else
    printf '%s' "/usr/lib/jvm:${HOME:-}/.sdkman/candidates/java:${HOME:-}/.jdks:/opt"
    printf '%s' ":/Library/Java/JavaVirtualMachines:${HOME:-}/Library/Java/JavaVirtualMachines"
    printf '%s' ":${HOME:-}/.asdf/installs/java:${HOME:-}/.local/share/mise/installs/java"
    # Homebrew links its JDKs neither into the PATH nor into /Library.
    for prefix in "${HOMEBREW_PREFIX:-/opt/homebrew}" /usr/local; do
      for keg in "$prefix"/opt/openjdk*; do
        [ ! -d "$keg" ] || printf '%s' ":$keg:$keg/libexec"
      done
    done
  fi
}

# The stubs in /usr/bin on macOS and the shims of asdf, mise and jenv are not links into a JDK, so
# only running one shows which JDK it selects.
shim_home() {
  java -XshowSettings:properties -version </dev/null 2>&1 | while IFS= read -r line; do
    case $line in
      *' java.home = '*) printf '%s' "${line#* java.home = }" ;;
    esac
  done
}

find_jdk() {
  # An archive may include its own runtime.
  for home in "${TRIMARAN_JAVA_HOME:-}" "${packaged:+$root/runtime}" "${JAVA_HOME:-}"; do
    if [ -n "$home" ] && is_new_enough "$home"; then
      printf '%s\n' "$home"
      return 0
    fi
  done
  on_path=$(command -v "$jdk_program" 2>/dev/null || true)
  if [ -n "$on_path" ]; then
    on_path=$(readlink -f "$on_path" 2>/dev/null || printf '%s' "$on_path")
    home=${on_path%"/bin/$jdk_program"}
    [ -f "$home/release" ] || home=$(shim_home) || home=
    if [ -n "$home" ] && is_new_enough "$home"; then
      printf '%s\n' "$home"
      return 0
    fi
  fi
  saved_ifs=$IFS
  IFS=:
  for jdk_root in $(jdk_roots); do
    IFS=$saved_ifs
    for home in "$jdk_root"/* "$jdk_root"/*/Contents/Home; do
      if is_new_enough "$home"; then
        printf '%s\n' "$home"
        return 0
      fi
    done
  done
  IFS=$saved_ifs
  echo "trimaran: no JDK $min_jdk or newer was found: install one, for example from https://adoptium.net, or" \
    "export TRIMARAN_JAVA_HOME=/path/to/jdk-$min_jdk" >&2
  return 1
}

# The JVM reads arguments and paths in the encoding of the locale. The C locale, and any locale
# that is not installed, supports only ASCII.
allow_accents() {
  if [ "$(locale charmap 2>/dev/null)" = ANSI_X3.4-1968 ]; then
    export LC_ALL=C.UTF-8
  fi
}

need_maven() {
  command -v mvn >/dev/null || {
    echo "trimaran: Maven was not found: install it (Debian: apt install maven, macOS: brew" \
      "install maven, others: https://maven.apache.org)" >&2
    return 1
  }
}
