# shellcheck shell=bash
# Sourced by the checks that run a Windows JDK 25 under Wine. .ci/install windows installs Wine.

windows_jdk=$PWD/target/programs/windows-jdk-25/Library/lib/jvm
export WINEPREFIX=$PWD/target/programs/wine-prefix WINEDEBUG=-all LC_ALL=C.UTF-8
export WINEDLLOVERRIDES='mscoree,mshtml=' # Wine would offer to download .NET and a browser.

# Not every mirror of conda-forge has this package, so only the steps that need it install it.
install_windows_jdk() {
  CONDA_OVERRIDE_WIN=10 micromamba create -q -y -p "${windows_jdk%/Library/*}" -c conda-forge --platform win-64 openjdk=25 ||
    fail "conda-forge's openjdk 25 for win-64 cannot be installed"
  # Wine 8 lacks the first function, which the JVM calls when it lists the network interfaces. The second has the same signature.
  LC_ALL=C sed -i 's/GetAnycastIpAddressTable/GetUnicastIpAddressTable/g' "$windows_jdk/bin/net.dll"
}

# Starts Wine's background programs, which would otherwise keep the output of the first command open.
start_wine() {
  [ -x /usr/lib/wine/wine64 ] || fail "run .ci/install windows first"
  [ -e "$windows_jdk/bin/java.exe" ] || install_windows_jdk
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
