# shellcheck shell=bash
# Sourced by .ci/run, .ci/long and .ci/search: the one build that all steps use, and the selection of modules.

# Makes Maven take Trimaran's artifacts from this build, without installing them in the user's repository.
repository=$PWD/target/ci/repository
# shellcheck disable=SC2034 # The steps use it.
own_repository=-Dmaven.repo.local=${repository@Q}
# Tests that drive servers run much code briefly, so profiling it for the optimizing compiler costs more than it saves.
# shellcheck disable=SC2034
quick_jit=$(pom_value test.jvm.jit)
# Only the bundle needs the jars with sources and Javadoc. The linter checks the Javadoc comments.
skip_documentation=true

# build_once MAVEN-ARGUMENT...: builds the jars, the tests, the launcher and the libraries. Steps only read them.
build_once() {
  export CI=true # A test that lacks a program or cannot inject its fault fails instead of skipping.
  unset TRIMARAN_NO_BUILD
  # Unlike .mvn/jvm.config, this also applies to the projects outside the checkout. Tests run in JVMs of their own.
  MAVEN_OPTS="$(pom_value test.jvm.jit) $(startup_flags) -XX:-BytecodeVerificationRemote ${MAVEN_OPTS:-}"
  export MAVEN_OPTS
  timed build ./build -B --no-transfer-progress -Dclasspaths "$@"
  timed launcher build_launcher
  timed libraries install_libraries
  # The servers of the steps exit too soon to benefit from the optimizing compiler, or from compiling all the code that
  # a full AOT training used.
  export TRIMARAN_JAVA_OPTS='-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining'
  TRIMARAN_JAVA_OPTS+=" $(startup_flags)"
  export TRIMARAN_NO_BUILD=1
}

# The first use of each subcommand creates its AOT cache.
build_launcher() {
  ./trimaran up --help >/dev/null
  ./trimaran stream --help >/dev/null
}

install_libraries() {
  mirror_repository "$repository"
  # With a different repository, Maven would compile the classes again.
  ./build libraries -q -Dmaven.repo.local="$repository" -Dmaven.main.skip -Dprotobuf.skip -Dmaven.{javadoc,source}.skip="$skip_documentation"
}

# modules_with PATTERN: prints each module whose tests contain the extended regular expression.
modules_with() {
  local module
  for module in $(modules); do
    ! grep -rqsE "$1" "$module"/src/test/java* || echo "$module"
  done
}
