<?xml version="1.0" encoding="UTF-8"?>
<!-- An application with JPA and repository caching that is written for Caffeine. It overrides none of Spring Boot's
     versions. .ci/check-spring-cache builds it, and switches it to a cluster. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.trimaran</groupId>
  <artifactId>catalog</artifactId>
  <version>1</version>

  <properties>
    <spring-boot.version>4.2.1</spring-boot.version>
    <trimaran.version>${revision}</trimaran.version>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-jpa</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-cache</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-web</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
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

  <profiles>
    <!-- .ci/lint supplies Trimaran's classes itself. -->
    <profile>
      <id>trimaran</id>
      <activation>
        <property>
          <name>!lint</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.trimaran</groupId>
          <artifactId>trimaran-spring-boot-starter</artifactId>
          <version>${trimaran.version}</version>
        </dependency>
        <dependency>
          <groupId>dev.trimaran</groupId>
          <artifactId>trimaran-client</artifactId>
          <version>${trimaran.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
