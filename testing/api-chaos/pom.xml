<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.trimaran</groupId>
    <artifactId>trimaran</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>trimaran-api-chaos</artifactId>
  <name>Trimaran API Chaos</name>
  <description>Fault tests of the Java API</description>

  <properties>
    <module.name>dev.trimaran.apichaos</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-chaos</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>trimaran-embedded</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>dev.trimaran</groupId>
          <artifactId>trimaran-server-jars</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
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
          <groupId>dev.trimaran</groupId>
          <artifactId>trimaran-server</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.trimaran</groupId>
          <artifactId>trimaran-testcluster</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.trimaran</groupId>
          <artifactId>trimaran-raft-typed</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>tools.jackson.module</groupId>
          <artifactId>jackson-module-kotlin</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.etcd</groupId>
          <artifactId>jetcd-core</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.trimaran</groupId>
          <artifactId>trimaran-test-support</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- Tests: the contract of ConcurrentMap -->
        <dependency>
          <groupId>com.google.guava</groupId>
          <artifactId>guava-testlib</artifactId>
          <version>33.6.0-jre</version>
          <scope>test</scope>
        </dependency>
        <!-- Tests: Guava's suites are written for JUnit 3 and 4. EPL 1.0; never distributed. -->
        <dependency>
          <groupId>junit</groupId>
          <artifactId>junit</artifactId>
          <version>4.13.2</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
