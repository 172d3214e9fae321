<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <!-- Release 0.2.0 added the prefix "trimaran-" to every artifact. Each module here has an artifact name from release
       0.1.0, and redirects Maven to the renamed artifact of the same version:
       https://maven.apache.org/guides/mini/guide-relocation.html "./build libraries" installs these modules. They are
       not part of the main build. -->
  <groupId>dev.trimaran</groupId>
  <artifactId>trimaran-relocations</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Trimaran Relocations</name>
  <description>Redirects the artifact names of Trimaran 0.1.0 to the current names</description>
  <url>https://trimaran.dev</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>base.xml</module>
    <module>io.xml</module>
    <module>simulation.xml</module>
    <module>raft-core.xml</module>
    <module>raft-node.xml</module>
    <module>raft-client.xml</module>
    <module>raft-kv.xml</module>
    <module>cache-core.xml</module>
    <module>cache-node.xml</module>
    <module>event-sourcing-client.xml</module>
    <module>event-sourcing-core.xml</module>
    <module>event-sourcing-node.xml</module>
    <module>event-sourcing-toolkit.xml</module>
    <module>event-sourcing-testkit.xml</module>
    <module>event-sourcing-embedded.xml</module>
    <module>event-sourcing-examples.xml</module>
    <module>chaos.xml</module>
    <module>server.xml</module>
    <module>cli.xml</module>
    <module>benchmarks.xml</module>
    <module>build-rules.xml</module>
  </modules>

  <build>
    <plugins>
      <!-- As in the root POM -->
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
</project>
