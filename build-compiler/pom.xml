<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.millrace</groupId>
    <artifactId>millrace</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>millrace-build-compiler</artifactId>
  <name>Millrace :: build compiler</name>

  <properties>
    <!-- Every other module waits for this one, and tests it by being compiled. -->
    <maven.test.skip>true</maven.test.skip>
  </properties>

  <dependencies>
    <!-- The version that maven-compiler-plugin brings. -->
    <dependency>
      <groupId>org.codehaus.plexus</groupId>
      <artifactId>plexus-compiler-javac</artifactId>
      <version>2.20.1</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
