# Sourced by ./build and ./trimaran. find_jdk prints the home of a JDK 25 or newer. It reads the JDK's
# `release` file and starts no JVM, so it costs a few milliseconds. Only a shim on the PATH has to be run.

# The JVM decodes arguments and paths with the locale's encoding, which is only ASCII in the C locale and
# in any locale that is not installed. Bash would warn if the system lacks this one.
{ export LC_ALL=C.UTF-8; } 2>/dev/null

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

# The stubs in /usr/bin on macOS and the shims of asdf, mise and jenv are not links into a JDK, so
# only running one shows which JDK it selects.
shim_home() {
  java -XshowSettings:properties -version </dev/null 2>&1 | while IFS= read -r line; do
    case $line in
      *' java.home = '*) printf '%s' "${line#* java.home = }" ;;
    esac
  done
}

# Prints the home of the JDK whose program is on the PATH.
home_on_path() {
  on_path=$(command -v "$jdk_program") || return 0
  on_path=$(readlink -f "$on_path" 2>/dev/null || printf '%s' "$on_path")
  home=${on_path%"/bin/$jdk_program"}
  if [ -f "$home/release" ]; then
    printf '%s' "$home"
  else
    shim_home
  fi
}

print_if_supported() {
  [ -n "$1" ] && read_version "$1" && [ "$major" -ge $min_jdk ] && printf '%s\n' "$1"
}

find_jdk() {
  if [ -n "${TRIMARAN_JAVA_HOME:-}" ]; then
    print_if_supported "$TRIMARAN_JAVA_HOME" && return
    printf 'trimaran: TRIMARAN_JAVA_HOME is %s, which is not a JDK %s or newer: correct or unset it\n' \
      "$TRIMARAN_JAVA_HOME" $min_jdk >&2
    return 1
  fi
  # An archive may include its own runtime. JAVA_HOME may name an older JDK for other programs.
  print_if_supported "${packaged:+$root/runtime}" || print_if_supported "${JAVA_HOME:-}" ||
    print_if_supported "$(home_on_path)" || {
    echo "trimaran: no JDK $min_jdk or newer is in JAVA_HOME or on the PATH: install one, for example from" \
      "https://adoptium.net, or export TRIMARAN_JAVA_HOME=/path/to/jdk" >&2
    return 1
  }
}

need_maven() {
  command -v mvn >/dev/null || {
    echo "trimaran: Maven was not found: install Maven 3.10 or newer from https://maven.apache.org" >&2
    return 1
  }
}
