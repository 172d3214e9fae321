# Sourced by ./build and ./trimaran. find_jdk prints the home of a JDK 25 or newer. It reads the JDK's
# `release` file and starts no JVM, so it costs a few milliseconds. Only a shim on the PATH has to be run.
#
# TRIMARAN_JDK_ROOTS, a colon-separated list of directories that hold JDKs, replaces the usual
# places of the operating system.

# The program that must exist in the bin directory. A runtime-only installation has no compiler.
jdk_program=javac
min_jdk=25

# read_version HOME: sets $jdk_version to the JDK's full version, and $major to its first number.
read_version() {
  [ -f "$1/release" ] && [ -x "$1/bin/$jdk_program" ] || return 1
  while IFS= read -r line; do
    case $line in
      JAVA_VERSION=\"[0-9]*)
        jdk_version=${line#JAVA_VERSION=\"}
        jdk_version=${jdk_version%%\"*}
        major=${jdk_version%%[!0-9]*}
        return 0
        ;;
    esac
  done <"$1/release"
  return 1
}

is_supported() {
  read_version "$1" && [ "$major" -ge $min_jdk ]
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
  for home in "${TRIMARAN_JAVA_HOME:-}" "${packaged:+$root/runtime}"; do
    if [ -n "$home" ] && is_supported "$home"; then
      printf '%s\n' "$home"
      return 0
    fi
  done
  if [ -n "${JAVA_HOME:-}" ] && is_supported "$JAVA_HOME"; then
    printf '%s\n' "$JAVA_HOME"
    return 0
  fi
  on_path=$(command -v "$jdk_program" 2>/dev/null || true)
  if [ -n "$on_path" ]; then
    on_path=$(readlink -f "$on_path" 2>/dev/null || printf '%s' "$on_path")
    home=${on_path%"/bin/$jdk_program"}
    [ -f "$home/release" ] || home=$(shim_home) || home=
    if [ -n "$home" ] && is_supported "$home"; then
      printf '%s\n' "$home"
      return 0
    fi
  fi
  saved_ifs=$IFS
  IFS=:
  for jdk_root in $(jdk_roots); do
    IFS=$saved_ifs
    for home in "$jdk_root"/* "$jdk_root"/*/Contents/Home; do
      if is_supported "$home"; then
        printf '%s\n' "$home"
        return 0
      fi
    done
  done
  IFS=$saved_ifs
  echo "trimaran: no JDK $min_jdk or newer was found: install one, for example from https://adoptium.net, or" \
    "export TRIMARAN_JAVA_HOME=/path/to/jdk" >&2
  return 1
}

# The JVM reads arguments and paths in the encoding of the locale. The C locale, and any locale
# that is not installed, supports only ASCII.
allow_accents() {
  # A small image has no locale command, and probably no locale but C.UTF-8.
  case $(locale charmap 2>/dev/null) in
    ANSI_X3.4-1968 | '') export LC_ALL=C.UTF-8 ;;
  esac
}

need_maven() {
  command -v mvn >/dev/null || {
    echo "trimaran: Maven was not found: install Maven 3.10 or newer from https://maven.apache.org" >&2
    return 1
  }
}
