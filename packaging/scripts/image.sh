# Sourced by ./trimaran package --image: writes an image in the OCI image layout, using only tar and gzip.
# Nothing is downloaded: the C library and the shell are copied from the build machine.

# An unprivileged user. The data directories are also writable by group 0, as OpenShift requires.
image_user=1001

# Where etcd's, Redis's and KurrentDB's images keep data. A new volume gets the owner of its directory.
image_data="data bitnami var/lib/eventstore var/lib/kurrentdb"

# make_image PROGRAM FILE: builds the image FILE from PROGRAM, an unpacked archive that includes a runtime.
make_image() {
  case $(uname -m) in
    x86_64) architecture=amd64 ;;
    aarch64) architecture=arm64 ;;
    *) fail "an image can be built only on x86_64 or aarch64, not on $(uname -m)" ;;
  esac
  layout=$stage/layout
  mkdir -p "$layout/blobs/sha256" "$stage/java/opt/trimaran" "$stage/program/opt"
  fill_system "$stage/system" "$1/runtime"
  mv "$1/runtime" "$stage/java/opt/trimaran/"
  mv "$1" "$stage/program/opt/trimaran"
  # The layer that changes with each release comes last, so that a registry can share the other layers.
  pack "$stage/system" 0 -cf "$stage/system.tar" $(ls "$stage/system")
  # shellcheck disable=SC2086 # names are words
  pack "$stage/data" $image_user -rf "$stage/system.tar" $image_data
  pack "$stage/java" 0 -cf "$stage/java.tar" opt
  pack "$stage/program" 0 -cf "$stage/program.tar" opt
  contents='' layers='' paths=''
  for layer in system java program; do
    contents="$contents${contents:+,}\"sha256:$(digest "$stage/$layer.tar")\""
    gzip -n "$stage/$layer.tar"
    paths="$paths${paths:+,}\"blobs/sha256/$(digest "$stage/$layer.tar.gz")\""
    layers="$layers${layers:+,}{$(blob "$stage/$layer.tar.gz" layer.v1.tar+gzip)}"
  done
  describe
  pack "$layout" 0 -cf "$2" blobs index.json manifest.json oci-layout
}

digest() {
  checksum "$1" | sed 's/^\\//; s/ .*//'
}

# blob FILE TYPE: moves the file into the image, and prints the fields of its descriptor.
blob() {
  sum=$(digest "$1")
  printf '"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%s' \
    "$2" "$sum" $(($(wc -c <"$1")))
  mv "$1" "$layout/blobs/sha256/$sum"
}

describe() {
  cat >"$stage/config" <<END
{"architecture":"$architecture","os":"linux","created":"2026-11-01T00:00:00Z",
 "config":{"User":"$image_user:0","WorkingDir":"/data",
  "Entrypoint":["/opt/trimaran/bin/trimaran","server","--image"],
  "Env":["PATH=/opt/trimaran/bin:/opt/trimaran/runtime/bin:/bin","LANG=C.UTF-8"],
  "ExposedPorts":{"2113/tcp":{},"2379/tcp":{},"2380/tcp":{},"6379/tcp":{}},
  "Labels":{"org.opencontainers.image.title":"Trimaran","org.opencontainers.image.version":"$version"}},
 "rootfs":{"type":"layers","diff_ids":[$contents]}}
END
  # Docker before version 25 reads this file instead of the index.
  printf '[{"Config":"blobs/sha256/%s","RepoTags":["trimaran:%s"],"Layers":[%s]}]\n' \
    "$(digest "$stage/config")" "$version" "$paths" >"$layout/manifest.json"
  cat >"$stage/manifest" <<END
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json",
 "config":{$(blob "$stage/config" config.v1+json)},
 "layers":[$layers]}
END
  cat >"$layout/index.json" <<END
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json",
 "manifests":[{$(blob "$stage/manifest" manifest.v1+json),
  "platform":{"architecture":"$architecture","os":"linux"},
  "annotations":{"io.containerd.image.name":"docker.io/library/trimaran:$version",
   "org.opencontainers.image.ref.name":"$version"}}]}
END
  echo '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
}

# fill_system DIRECTORY RUNTIME: copies the system files that the launcher, the runtime and native code need.
fill_system() {
  system=$1
  mkdir -p "$system/bin" "$system/dev" "$system/etc" "$system/proc" "$system/tmp" "$system/var/lib"
  chmod 1777 "$system/tmp"
  # Testcontainers runs grep to see whether a port is open.
  for tool in sh grep printf readlink sed tr xargs; do
    found=/usr/bin/$tool
    [ -x "$found" ] || found=/bin/$tool
    take "$found" "/bin/$tool"
  done
  ldd "$system"/bin/* "$2"/bin/java "$2"/lib/*.so "$2"/lib/server/*.so 2>/dev/null |
    sed -n 's#^[[:space:]].*[[:space:]]\(/[^ ]*\) (0x.*#\1#p; s#^[[:space:]]*\(/[^ ]*\) (0x.*#\1#p' |
    grep -vF "$2/" | LC_ALL=C sort -u >"$stage/libraries"
  libc=$(grep '/libc\.so\.6$' "$stage/libraries") || fail "building an image requires a machine with the GNU C library"
  for more in libdl.so.2 libgcc_s.so.1 libm.so.6 libnss_dns.so.2 libnss_files.so.2 libpthread.so.0 \
    libresolv.so.2 librt.so.1; do
    [ ! -f "${libc%/*}/$more" ] || printf '%s\n' "${libc%/*}/$more" >>"$stage/libraries"
  done
  # Without this locale, names and passwords would be limited to ASCII.
  find /usr/lib/locale/C.utf8 /usr/lib/locale/C.UTF-8 -type f >>"$stage/libraries" 2>/dev/null || true
  while IFS= read -r library; do
    take "$library" "$library"
  done <"$stage/libraries"
  printf 'root:x:0:0::/:/bin/sh\ntrimaran:x:%s:0::/data:/bin/sh\n' $image_user >"$system/etc/passwd"
  echo 'root:x:0:' >"$system/etc/group"
  echo 'hosts: files dns' >"$system/etc/nsswitch.conf"
  name_sources
  for place in $image_data bitnami/etcd/data bitnami/redis/data bitnami/valkey/data; do
    mkdir -p "$stage/data/$place"
  done
  chmod -R g+w "$stage/data"
}

# take FILE PLACE
take() {
  mkdir -p "$system${2%/*}"
  cp -L "$1" "$system$2"
  printf '%s\n%s\n' "$1" "$(readlink -f "$1")" >>"$stage/taken"
}

# Lists the packages that the system files come from. Redistributing the image requires their licenses and sources.
name_sources() {
  notes=$system/usr/share/doc
  mkdir -p "$notes"
  if command -v dpkg-query >/dev/null; then
    sed 'p; s#^/usr/#/#' "$stage/taken" | xargs dpkg-query -S 2>/dev/null | sed '/^diversion /d; s/[:,].*//' |
      LC_ALL=C sort -u >"$stage/packages"
    while IFS= read -r one; do
      dpkg-query -W -f '${Package} ${Version}\n' "$one" | head -n 1
      [ ! -f "/usr/share/doc/$one/copyright" ] || cp -L "/usr/share/doc/$one/copyright" "$notes/$one.copyright"
    done <"$stage/packages" >"$notes/packages"
    [ ! -d /usr/share/common-licenses ] || cp -rL /usr/share/common-licenses "$system/usr/share/"
  elif command -v rpm >/dev/null; then
    xargs rpm -qf <"$stage/taken" | LC_ALL=C sort -u >"$notes/packages"
  fi
  [ ! -f /etc/os-release ] || cp -L /etc/os-release "$system/etc/"
}
