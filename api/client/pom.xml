<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.trimaran</groupId>
    <artifactId>trimaran</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>trimaran-client</artifactId>
  <name>Trimaran Client</name>
  <description>Connections to a Trimaran cluster: addresses, TLS, credentials, failover and failures</description>

  <properties>
    <module.name>dev.trimaran.client</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-base</artifactId>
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
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-event-sourcing-toolkit</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-test-support</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-pki</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-io</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
