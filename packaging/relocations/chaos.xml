<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.trimaran</groupId>
    <artifactId>trimaran-relocations</artifactId>
    <version>${revision}</version>
    <relativePath>pom.xml</relativePath>
  </parent>
  <artifactId>chaos</artifactId>
  <packaging>pom</packaging>
  <name>Relocation to trimaran-chaos</name>
  <distributionManagement>
    <relocation>
      <artifactId>trimaran-chaos</artifactId>
    </relocation>
  </distributionManagement>
</project>
