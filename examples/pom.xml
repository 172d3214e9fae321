<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Lets an IDE or CI open all examples at once. The examples do not inherit from this POM. -->
  <groupId>dev.trimaran.examples</groupId>
  <artifactId>examples</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>raft</module>
    <module>locks</module>
    <module>cache</module>
    <module>bank</module>
    <module>catalog</module>
    <module>state-machine</module>
    <module>reservations</module>
    <module>spring-boot</module>
    <module>shop</module>
  </modules>
</project>
