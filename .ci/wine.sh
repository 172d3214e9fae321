# shellcheck shell=bash
# Sourced by the checks that run a Windows JDK 21 under Wine. .ci/install --long installs both.

windows_jdk=$PWD/target/programs/windows-jdk-21/Library/lib/jvm
export WINEPREFIX=$PWD/target/programs/wine-prefix WINEDEBUG=-all LC_ALL=C.UTF-8
export WINEDLLOVERRIDES='mscoree,mshtml=' # Wine would offer to download .NET and a browser.

# Starts Wine's background programs, which would otherwise keep the output of the first command open.
start_wine() {
  [[ -x /usr/lib/wine/wine64 && -e $windows_jdk/bin/java.exe ]] || fail "run .ci/install --long first"
  mkdir -p "$WINEPREFIX"
  /usr/lib/wine/wineserver -p >/dev/null 2>&1 </dev/null || true
  wine reg add 'HKCU\Software\Wine' /v Version /d win10 /f >/dev/null 2>&1 </dev/null
}

# Kills every process of this prefix.
stop_wine() {
  /usr/lib/wine/wineserver -k 2>/dev/null || true
}

wine() {
  timeout "${WINE_SECONDS:-300}" /usr/lib/wine/wine64 "$@"
}

# Prints an absolute path as Windows programs see it.
windows_path() {
  echo "Z:${1//\//\\}"
}
