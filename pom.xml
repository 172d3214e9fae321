<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.trimaran</groupId>
  <artifactId>trimaran</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Trimaran</name>
  <description>A Raft key-value store, a distributed cache and an event store on a shared foundation</description>
  <url>https://trimaran.dev</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>packaging/bom</module>
    <module>testing/test-support</module>
    <module>platform/base</module>
    <module>platform/json</module>
    <module>platform/pki</module>
    <module>platform/io</module>
    <module>platform/simulation</module>
    <module>testing/linearizability</module>
    <module>raft/core</module>
    <module>raft/node</module>
    <module>raft/typed</module>
    <module>raft/client</module>
    <module>raft/kv</module>
    <module>cache/core</module>
    <module>cache/cluster</module>
    <module>cache/node</module>
    <module>event-sourcing/client</module>
    <module>event-sourcing/core</module>
    <module>event-sourcing/node</module>
    <module>event-sourcing/toolkit-base</module>
    <module>event-sourcing/toolkit</module>
    <module>event-sourcing/testkit</module>
    <module>event-sourcing/embedded</module>
    <module>event-sourcing/examples</module>
    <module>api/client</module>
    <module>operations</module>
    <module>testing/chaos</module>
    <module>learn</module>
    <module>server</module>
    <module>packaging/server-jars</module>
    <module>api/embedded</module>
    <module>api/spring-boot</module>
    <module>testing/testcluster</module>
    <module>testing/api-chaos</module>
    <module>cli</module>
    <module>testing/benchmarks</module>
    <module>testing/build-rules</module>
    <module>packaging/distribution</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>
    <!-- By default, only the quick tests run: classes named *Test that have none of the excluded tags.
         The profile "integration" and .ci/tests run the other tests. -->
    <skipTests>false</skipTests>
    <skipITs>true</skipITs>
    <long.run.tags>older-releases,variants,mutants</long.run.tags>
    <excludedGroups>slow,${long.run.tags}</excludedGroups>
    <!-- Shows what a quick test prints only if the test fails. -->
    <test.quiet>true</test.quiet>
    <!-- The timeout of every test. It only ends a hang, so it allows for a slow machine. -->
    <test.timeout>-Djunit.jupiter.execution.timeout.default=5m</test.timeout>
    <!-- A regular expression for the sources below dev/trimaran that are public API and appear in the Javadoc.
         The plugin would replace any slash or backslash in it. -->
    <javadoc.sources>none</javadoc.sources>
    <netty.version>4.2.22.Final</netty.version>
    <grpc.version>1.86.0</grpc.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Applications supply their own protobuf runtime. Code from this protoc works with 3.25 and 4, as gRPC's does. -->
    <protoc.version>3.25.9</protoc.version>
    <commonmark.version>0.33.0</commonmark.version>
    <!-- Applications on Spring Boot get the older Jackson that Boot manages. .ci/check-applications runs with it. -->
    <jackson.version>3.3.1</jackson.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <spring.version>7.1.1</spring.version>
    <spring-integration.version>7.2.1</spring-integration.version>
    <micrometer-tracing.version>1.8.1</micrometer-tracing.version>
    <!-- The number of JVMs in which a module runs test classes concurrently. -->
    <test.jvms>1</test.jvms>
    <!-- Disables the optimizing JIT compiler, because quick tests finish too soon to benefit from it. -->
    <test.jvm.jit>-XX:TieredStopAtLevel=1</test.jvm.jit>
    <!-- For longer tests, the optimizing compiler runs with twenty times its usual thresholds. -->
    <hot.code.jit>-XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=800000</hot.code.jit>
    <!-- Page faults are expensive in virtual machines. Only Linux has this option. -->
    <huge.pages>-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</huge.pages>
    <test.jvm.args>-Xmx1g -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m ${huge.pages} ${test.jvm.jit} --enable-native-access=ALL-UNNAMED ${test.timeout} -Djunit.jupiter.execution.timeout.threaddump.enabled=true</test.jvm.args>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- TCP, TLS, HTTP/1.1 and HTTP/2, including the epoll and io_uring transports -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The etcd and KurrentDB protocols. The code generator must have the same version. -->
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Message encoding for the gRPC protocols -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Issues certificates, which the JDK cannot do -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bc-jdk18on-bom</artifactId>
        <version>1.87</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Tests: the test framework -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>6.1.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The @NullMarked and @Nullable annotations -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.1</version>
      </dependency>
      <!-- Tests: assertions -->
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>3.27.7</version>
      </dependency>
      <!-- Tests: waits for conditions -->
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>4.4.1</version>
      </dependency>
      <!-- Tests: Caffeine's simulator provides traces, and eviction policies for comparison. Version 3.3 is compiled
           for Java 26, so HitRatioTest could not load it. -->
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>simulator</artifactId>
        <version>3.2.4</version>
      </dependency>
      <!-- Tests: required by the policies in Caffeine's simulator -->
      <dependency>
        <groupId>com.typesafe</groupId>
        <artifactId>config</artifactId>
        <version>1.4.10</version>
      </dependency>
      <!-- Required by gRPC, which uses the Android edition, and by Caffeine's simulator -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>33.8.0-android</version>
      </dependency>
      <!-- Tests: required by Caffeine's simulator -->
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>3.22.0</version>
      </dependency>
      <!-- Tests: required by Caffeine's simulator -->
      <dependency>
        <groupId>it.unimi.dsi</groupId>
        <artifactId>fastutil-core</artifactId>
        <version>8.5.19</version>
      </dependency>
      <!-- Tests: architecture rules that are checked on class files -->
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>1.5.1</version>
      </dependency>
      <!-- Tests: checks that the public API stays compatible with earlier releases -->
      <dependency>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp</artifactId>
        <version>1.1.0</version>
      </dependency>
      <!-- Native Lua 5.1 libraries for cache scripts. LuaJava's bridge to Java is not used. The DLLs must have a symbol table. -->
      <dependency>
        <groupId>party.iroiro.luajava</groupId>
        <artifactId>lua51-platform</artifactId>
        <version>4.0.2</version>
        <classifier>natives-desktop</classifier>
      </dependency>
      <!-- Hashes passwords with bcrypt. This jar has no dependencies, not even on Spring. -->
      <dependency>
        <groupId>org.springframework.security</groupId>
        <artifactId>spring-security-crypto</artifactId>
        <version>7.2.1</version>
      </dependency>
      <!-- Command-line parsing -->
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>4.7.7</version>
      </dependency>
      <!-- Cron expressions of scheduled jobs -->
      <dependency>
        <groupId>com.cronutils</groupId>
        <artifactId>cron-utils</artifactId>
        <version>9.2.1</version>
      </dependency>
      <!-- JSON -->
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- Tests of Kotlin classes in maps and events -->
      <dependency>
        <groupId>tools.jackson.module</groupId>
        <artifactId>jackson-module-kotlin</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- Configuration files -->
      <dependency>
        <groupId>tools.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-toml</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- Prometheus metrics at /metrics -->
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-core</artifactId>
        <version>1.10.0</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>1.10.0</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
        <version>1.10.0</version>
      </dependency>
      <!-- Latency histograms in benchmarks and chaos tests -->
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>2.2.2</version>
      </dependency>
      <!-- Linear-time regular expressions for event filters -->
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>1.9</version>
      </dependency>
      <!-- Read models, tests, and the PostgreSQL baseline in the event store's benchmarks -->
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>42.7.15</version>
      </dependency>
      <!-- Read models and tests -->
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>3.55.0.0</version>
      </dependency>
      <!-- Read models and tests -->
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2</artifactId>
        <version>2.6.260</version>
      </dependency>
      <!-- The near cache -->
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>3.3.1</version>
      </dependency>
      <!-- The starter's LockRegistry -->
      <dependency>
        <groupId>org.springframework.integration</groupId>
        <artifactId>spring-integration-core</artifactId>
        <version>${spring-integration.version}</version>
      </dependency>
      <!-- Logging API -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>2.0.20</version>
      </dependency>
      <!-- Renders the manual that the dashboard links to -->
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-heading-anchor</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <!-- The server's logging backend -->
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>1.6.10</version>
      </dependency>
      <!-- Tests: etcd's Java client -->
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>0.8.7</version>
      </dependency>
      <!-- Tests: KurrentDB's Java client -->
      <dependency>
        <groupId>io.kurrent</groupId>
        <artifactId>kurrentdb-client</artifactId>
        <version>1.1.0</version>
      </dependency>
      <!-- The Redis client for the CLI's cache subcommands and for tests -->
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>8.0.2</version>
      </dependency>
      <!-- Tests: a Redis client -->
      <dependency>
        <groupId>io.lettuce</groupId>
        <artifactId>lettuce-core</artifactId>
        <version>7.9.0.RELEASE</version>
      </dependency>
      <!-- Tests: a Redis client -->
      <dependency>
        <groupId>org.redisson</groupId>
        <artifactId>redisson</artifactId>
        <version>4.9.0</version>
      </dependency>
      <!-- Tests: a Redis client -->
      <dependency>
        <groupId>org.springframework.data</groupId>
        <artifactId>spring-data-redis</artifactId>
        <version>4.2.1</version>
      </dependency>
      <!-- The Spring Boot starter and its tests -->
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-autoconfigure</artifactId>
        <version>${spring-boot.version}</version>
      </dependency>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-cache</artifactId>
        <version>${spring-boot.version}</version>
      </dependency>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-health</artifactId>
        <version>${spring-boot.version}</version>
      </dependency>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-test</artifactId>
        <version>${spring-boot.version}</version>
      </dependency>
      <!-- The starter's metrics -->
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>1.18.1</version>
      </dependency>
      <!-- The starter passes traces to event handlers; its tests use Brave. -->
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-tracing</artifactId>
        <version>${micrometer-tracing.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-tracing-bridge-brave</artifactId>
        <version>${micrometer-tracing.version}</version>
      </dependency>
      <!-- The starter appends events inside Spring's transactions. -->
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-jdbc</artifactId>
        <version>${spring-boot.version}</version>
      </dependency>
      <!-- Tests: Spring Boot's order of JPA and deferred SQL scripts -->
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-jpa</artifactId>
        <version>${spring-boot.version}</version>
      </dependency>
      <!-- Tests: read models that JPA maps -->
      <dependency>
        <groupId>org.springframework</groupId>
        <artifactId>spring-orm</artifactId>
        <version>${spring.version}</version>
      </dependency>
      <!-- Tests: the JPA provider that validates those read models -->
      <dependency>
        <groupId>org.hibernate.orm</groupId>
        <artifactId>hibernate-core</artifactId>
        <version>7.4.18.Final</version>
      </dependency>
      <!-- Pools the connections of the event log in PostgreSQL -->
      <dependency>
        <groupId>com.zaxxer</groupId>
        <artifactId>HikariCP</artifactId>
        <version>7.1.0</version>
      </dependency>
      <!-- Tests: sessions stored in Redis -->
      <dependency>
        <groupId>org.springframework.session</groupId>
        <artifactId>spring-session-data-redis</artifactId>
        <version>4.2.0</version>
      </dependency>
      <!-- Tests: locks stored in Redis -->
      <dependency>
        <groupId>org.springframework.integration</groupId>
        <artifactId>spring-integration-redis</artifactId>
        <version>${spring-integration.version}</version>
      </dependency>
      <!-- Tests: rate limits stored in Redis -->
      <dependency>
        <groupId>com.bucket4j</groupId>
        <artifactId>bucket4j_jdk17-lettuce</artifactId>
        <version>8.19.0</version>
      </dependency>
      <!-- Tests: checks that the embedded cache is linearizable. MPL 2.0; never distributed. -->
      <dependency>
        <groupId>org.jetbrains.lincheck</groupId>
        <artifactId>lincheck</artifactId>
        <version>3.7</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <!-- Runs the script that creates the distribution archive -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <!-- Generates code from .proto files, and detects the platform without another plugin -->
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
          <configuration>
            <protoc>${protoc.version}</protoc>
            <plugins>
              <!-- Generates the gRPC service stubs -->
              <plugin kind="binary-maven">
                <groupId>io.grpc</groupId>
                <artifactId>protoc-gen-grpc-java</artifactId>
                <version>${grpc.version}</version>
                <options>@generated=omit</options>
              </plugin>
            </plugins>
          </configuration>
          <executions>
            <execution>
              <!-- The plugin's cache ignores the version of protoc, but is separate for each ID. -->
              <id>protoc-${protoc.version}</id>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <!-- Enforces google-java-format. "./build lint" checks the formatting, and spotless:apply fixes it. -->
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/*/java*/**/*.java</include>
                <include>src/main/module/*.java</include>
                <include>examples/*/src/**/*.java</include>
                <include>testing/samples/testcluster/src/**/*.java</include>
                <include>testing/samples/deployment/src/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>2.0.0</version>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Rejects an older JDK or Maven before anything is compiled. Later versions cannot run on Maven 3.8. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>25</version>
                  <message>Trimaran needs JDK 25 or newer. Set JAVA_HOME, or run ./build, which finds the JDK.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Trimaran needs Maven 3.10 or newer. Install it from https://maven.apache.org.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
        <!-- Not a resource directory, because IDEs would make the whole repository part of each module. -->
        <executions>
          <execution>
            <id>license</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
              <resources>
                <resource>
                  <directory>${maven.multiModuleProjectDirectory}</directory>
                  <includes>
                    <include>LICENSE</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-parameters</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${test.jvm.args} -Dtest.quiet=${test.quiet}</argLine>
          <statelessTestsetInfoReporter
              implementation="org.apache.maven.plugin.surefire.extensions.SurefireStatelessTestsetInfoReporter">
            <disable>${test.quiet}</disable>
          </statelessTestsetInfoReporter>
          <forkCount>${test.jvms}</forkCount>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <argLine>${test.jvm.args}</argLine>
          <forkCount>${test.jvms}</forkCount>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- Replaces ${revision}, which .mvn/maven.config sets, with the version in the POMs that Maven installs. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
          <flattenedPomFilename>${project.artifactId}.pom</flattenedPomFilename>
        </configuration>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Each module declares the dependencies of its tests in a profile like this one, because Maven would download them
         even with -Dmaven.test.skip. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId>
          <artifactId>assertj-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Maven would also download Surefire. -->
    <profile>
      <id>no-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>true</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Compiles the generated messages against protoc's runtime. With the current runtime, javac would add references
         that protobuf 3 cannot link. The modules still depend on the current runtime. -->
    <profile>
      <id>protobuf-3</id>
      <activation>
        <file>
          <exists>src/main/protobuf</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>protobuf-3</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>copy</goal>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <artifact>com.google.protobuf:protobuf-java:${protoc.version}</artifact>
                  <includeScope>compile</includeScope>
                  <excludeArtifactIds>protobuf-java</excludeArtifactIds>
                  <outputProperty>other.libraries</outputProperty>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-classpath</arg>
                    <arg>${project.build.outputDirectory}${path.separator}${other.libraries}${path.separator}${project.build.directory}/dependency/protobuf-java-${protoc.version}.jar</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Adds a module descriptor to the jar. See "Java versions and modules" in ARCHITECTURE.md. -->
    <profile>
      <id>module-descriptor</id>
      <activation>
        <file>
          <exists>src/main/module</exists>
        </file>
      </activation>
      <build>
        <resources>
          <resource>
            <directory>src/main/resources</directory>
          </resource>
          <!-- Makes Maven rebuild the jar when only the descriptor has changed. -->
          <resource>
            <directory>src/main/module</directory>
            <targetPath>META-INF/maven/${project.groupId}/${project.artifactId}</targetPath>
          </resource>
        </resources>
        <plugins>
          <!-- Compiles the descriptor, while the code and its tests stay on the class path -->
          <plugin>
            <groupId>org.moditect</groupId>
            <artifactId>moditect-maven-plugin</artifactId>
            <version>1.3.0.Final</version>
            <executions>
              <execution>
                <id>module-descriptor</id>
                <phase>package</phase>
                <goals>
                  <goal>add-module-info</goal>
                </goals>
                <configuration>
                  <overwriteExistingFiles>true</overwriteExistingFiles>
                  <!-- An unchanged jar already has its descriptor. -->
                  <failOnWarning>false</failOnWarning>
                  <module>
                    <moduleInfoFile>src/main/module/module-info.java</moduleInfoFile>
                  </module>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Builds source and Javadoc jars. Used by "./build libraries". -->
    <profile>
      <id>libraries</id>
      <activation>
        <property>
          <name>libraries</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>all,-missing</doclint>
              <sourceFileIncludes>
                <include>%regex[dev.trimaran.(${javadoc.sources})[.]java]</include>
              </sourceFileIncludes>
              <use>false</use>
              <detectOfflineLinks>false</detectOfflineLinks>
              <additionalJOptions>
                <option>-J-XX:TieredStopAtLevel=1</option>
                <option>-J-XX:+UseSerialGC</option>
              </additionalJOptions>
              <additionalOptions>
                <!-- The fonts would add several megabytes to each jar. -->
                <option>-quiet --no-fonts</option>
                <!-- The documented classes refer to the others. Javadoc runs in target/reports/apidocs. -->
                <option>-sourcepath ../../../src/main/java${path.separator}../../generated-sources/protobuf</option>
              </additionalOptions>
              <!-- In module mode, javadoc rejects a module's root package if it has no classes. Legacy mode accepts
                   it. -->
              <legacyMode>true</legacyMode>
              <bottom>Apache License 2.0</bottom>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Writes each module's test class path to a file, from which .ci/tests runs tests without Maven. -->
    <profile>
      <id>classpaths</id>
      <activation>
        <property>
          <name>classpaths</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>test-classpath</id>
                <phase>package</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <outputFile>${project.build.directory}/test.classpath</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Runs classes named *IT and tests tagged "slow". -->
    <profile>
      <id>integration</id>
      <activation>
        <property>
          <name>integration</name>
        </property>
      </activation>
      <properties>
        <skipITs>${skipTests}</skipITs>
        <excludedGroups>${long.run.tags}</excludedGroups>
        <test.jvm.jit>${hot.code.jit}</test.jvm.jit>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <groups>slow</groups>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- If -Dtest names a class (*Test or *IT), its slow tests also run. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups>mutants</excludedGroups>
        <!-- A named test may run in a debugger, or with any number of seeds. -->
        <test.timeout/>
        <test.jvm.jit>${hot.code.jit}</test.jvm.jit>
      </properties>
    </profile>
  </profiles>
</project>
