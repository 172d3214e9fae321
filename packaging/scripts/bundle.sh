# shellcheck shell=sh disable=SC2154 # ./build sets the variables.
# Sourced by ./build bundle: copies the libraries of the BOM into a Maven repository, and zips it.

bundle_usage() {
  cat <<'END'
Usage: ./build bundle [--key KEY] [DIRECTORY]
Creates a zip file for Maven Central. Unpacked, it is a repository for Maven and Gradle.
      [DIRECTORY]   Output directory (default: target).
      --key KEY     Sign with this GnuPG key, and add the publisher's details to the POMs.
                    Maven Central rejects a bundle that was created without this option.

With --key, these environment variables are required:
  PUBLISHER_NAME    The person or organization that publishes the release.
  PUBLISHER_EMAIL   The publisher's email address.
  PUBLISHER_SCM     The https:// address of the public Git repository.
END
}

fail() {
  printf 'build: %s\n' "$*" >&2
  exit 1
}

bundle() {
  key=
  if [ "${1:-}" = --key ] && [ -n "${2:-}" ]; then
    key=$2
    shift 2
  fi
  case $#:${1:-} in
    1:-h | 1:--help) bundle_usage && return ;;
    0:) output=$root/target ;;
    1:/*) output=$1 ;;
    1:[!-]*) output=$caller/$1 ;;
    *) bundle_usage >&2 && exit 2 ;;
  esac
  command -v openssl >/dev/null || fail "install openssl, which computes the checksums"
  [ -z "$key" ] || check_publisher
  mkdir -p "$output"
  [ -n "${TRIMARAN_NO_BUILD:-}" ] || build_libraries -q package >&2

  version=$(sed -n 's/^-Drevision=//p' .mvn/maven.config)
  stage=$(mktemp -d "$output/bundle.XXXXXX")
  trap 'rm -rf "$stage"' EXIT
  trap 'exit 130' INT TERM HUP
  add_artifacts
  for file in "$stage"/dev/trimaran/*/*/*; do
    for digest in md5 sha1 sha256; do
      sum=$(openssl dgst "-$digest" <"$file")
      printf '%s' "${sum##* }" >"$file.$digest"
    done
    [ -z "$key" ] || gpg --quiet --local-user "$key" --armor --detach-sign "$file"
  done
  "$JAVA_HOME/bin/jar" --create --no-manifest --file "$stage/zip" -C "$stage" dev
  mv -f "$stage/zip" "$output/trimaran-$version-bundle.zip"
  [ -n "$key" ] || echo "build: the bundle is not signed; use --key for Maven Central" >&2
  printf '%s\n' "$output/trimaran-$version-bundle.zip"
}

check_publisher() {
  for variable in PUBLISHER_NAME PUBLISHER_EMAIL PUBLISHER_SCM; do
    [ -n "$(printenv $variable)" ] || fail "set $variable, which Maven Central requires; see ./build bundle --help"
  done
  case $PUBLISHER_SCM in
    https://?*) ;;
    *) fail "PUBLISHER_SCM must start with https://, but is '$PUBLISHER_SCM'" ;;
  esac
  gpg --list-secret-keys -- "$key" >/dev/null 2>&1 ||
    fail "GnuPG has no secret key '$key'; 'gpg --list-secret-keys' shows your keys"
}

add_artifacts() {
  add_pom pom.xml
  add_pom packaging/bom/pom.xml
  sed -n 's#.*<module>\(.*\)</module>#\1#p' pom.xml | while read -r module; do
    ! is_library "$(artifact_of "$module/pom.xml")" || add_library "$module"
  done
}

artifact_of() {
  sed -n 's#^  <artifactId>\(.*\)</artifactId>#\1#p' "$1"
}

is_library() {
  grep -q "^    *<artifactId>$1<" packaging/bom/pom.xml
}

# Sets $base to the path of the artifact's files, without an extension.
add_pom() {
  artifact=$(artifact_of "$1")
  base=$stage/dev/trimaran/$artifact/$version/$artifact-$version
  mkdir -p "${base%/*}"
  {
    sed "/^<\/project>/d; s/>\${revision}</>$version</" "$1"
    [ -z "$key" ] || publisher
    echo '</project>'
  } >"$base.pom"
}

add_library() {
  add_pom "$1/pom.xml"
  built=$1/target/${base##*/}
  cp "$built.jar" "$built-sources.jar" "${base%/*}/"
  if grep -q '<javadoc.sources>' "$1/pom.xml"; then
    cp "$built-javadoc.jar" "${base%/*}/"
  else
    echo "<!DOCTYPE html><title>$artifact</title><p>$artifact has no public API. Trimaran's other libraries use it." \
      >"$stage/index.html"
    "$JAVA_HOME/bin/jar" --create --file "$base-javadoc.jar" -C "$stage" index.html
  fi
}

publisher() {
  cat <<END
  <developers>
    <developer>
      <name>$(escape "$PUBLISHER_NAME")</name>
      <email>$(escape "$PUBLISHER_EMAIL")</email>
    </developer>
  </developers>
  <scm>
    <url>$(escape "$PUBLISHER_SCM")</url>
    <connection>scm:git:$(escape "$PUBLISHER_SCM")</connection>
    <developerConnection>scm:git:$(escape "$PUBLISHER_SCM")</developerConnection>
  </scm>
END
}

escape() {
  printf '%s' "$1" | sed 's/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g'
}
