<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.millrace</groupId>
    <artifactId>millrace-server-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>millrace-operations</artifactId>
  <name>Millrace :: server :: operations</name>
  <description>What the commands and the pages both show and do.</description>

  <dependencies>
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-pipeline</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-avro-serde</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-rows</artifactId>
    </dependency>
    <!-- The line diffs of queries and schemas. It has no dependencies. -->
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
      <version>4.18</version>
    </dependency>
    <!-- A server loads these three as plugins. -->
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-avro-converter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-schema-formats</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-connector-transforms</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- A server loads it from a folder of its own. -->
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-sql-planner</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
