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

  <artifactId>millrace-manual</artifactId>
  <name>Millrace :: server :: manual</name>
  <description>Makes a site with a search of the manual's Markdown.</description>

  <dependencies>
    <!-- Markdown with tables, as GitHub shows it. These two bring no further jars. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- An index, a stemmer and stop words in one classic script, which also runs from a file. Site names this version. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lunr</artifactId>
      <version>2.3.9</version>
      <scope>runtime</scope>
    </dependency>
    <!-- For its colors, its logo and its choice of theme. -->
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-console</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
