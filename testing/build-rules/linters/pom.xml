<?xml version="1.0" encoding="UTF-8"?>
<!-- The compiler plugins of .ci/lint. The POM has no parent, because they need their own version of Guava. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.trimaran</groupId>
  <artifactId>error-prone</artifactId>
  <version>1</version>

  <dependencies>
    <!-- Reports common bugs as compile errors -->
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_core</artifactId>
      <version>2.54.0</version>
    </dependency>
    <!-- Reports possible null dereferences as compile errors -->
    <dependency>
      <groupId>com.uber.nullaway</groupId>
      <artifactId>nullaway</artifactId>
      <version>0.14.4</version>
    </dependency>
    <!-- The only library of the examples that no module depends on -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-web</artifactId>
      <version>7.1.1</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
