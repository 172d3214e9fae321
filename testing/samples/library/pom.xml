<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- A program that imports the BOM and depends on one or two libraries. It checks that each library declares all its
       dependencies. -->
  <groupId>org.example</groupId>
  <artifactId>program</artifactId>
  <version>1</version>

  <properties>
    <second>trimaran-base</second>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.trimaran</groupId>
        <artifactId>trimaran-bom</artifactId>
        <version>${revision}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>${library}</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimaran</groupId>
      <artifactId>${second}</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
