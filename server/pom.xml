<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.millrace</groupId>
    <artifactId>millrace</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>millrace-server-parent</artifactId>
  <name>Millrace :: server</name>
  <packaging>pom</packaging>

  <modules>
    <module>operations</module>
    <module>console</module>
    <module>manual</module>
    <module>process</module>
    <module>cli</module>
    <module>layout</module>
    <module>console-tests</module>
    <module>resolver</module>
  </modules>
</project>
