<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Not the connectors' parent: its build makes a plugin of each module, and this is a library. -->
  <parent>
    <groupId>dev.millrace</groupId>
    <artifactId>millrace</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>millrace-connector-parquet</artifactId>
  <name>Millrace :: connectors :: parquet</name>
  <description>Reads and writes Parquet, for the plugins of files and of Iceberg.</description>

  <dependencies>
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-connector-storage</artifactId>
    </dependency>
    <!-- Apache Parquet, with stubs for the classes of Hadoop that it names. -->
    <dependency>
      <groupId>blue.strategic.parquet</groupId>
      <artifactId>parquet-floor</artifactId>
      <version>${parquet-floor.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>seams</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>This module must not see these: docs/architecture.md says why.</message>
                  <excludes>
                    <exclude>dev.millrace:*:*:*:compile</exclude>
                    <exclude>dev.millrace:*:*:*:runtime</exclude>
                  </excludes>
                  <includes>
                    <include>dev.millrace:millrace-rows</include>
                    <include>dev.millrace:millrace-connector-storage</include>
                    <include>dev.millrace:millrace-connector-support</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
