<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.trimaran</groupId>
    <artifactId>trimaran-relocations</artifactId>
    <version>${revision}</version>
    <relativePath>pom.xml</relativePath>
  </parent>
  <artifactId>benchmarks</artifactId>
  <packaging>pom</packaging>
  <name>Relocation to trimaran-benchmarks</name>
  <distributionManagement>
    <relocation>
      <artifactId>trimaran-benchmarks</artifactId>
    </relocation>
  </distributionManagement>
</project>
