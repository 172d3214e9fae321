<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.trimaran</groupId>
    <artifactId>trimaran</artifactId>
    <version>0.4.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>trimaran-chaos</artifactId>
  <description>Fault injection for real processes, and checkers for the recorded histories</description>

  <properties>
    <module.name>dev.trimaran.chaos</module.name>
    <!-- No Javadoc or source jars: the libraries' tests use this module, but it is not a library. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-base</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-linearizability</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-raft-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-event-sourcing-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-pki</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-test-support</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
