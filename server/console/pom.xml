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

  <artifactId>millrace-console</artifactId>
  <name>Millrace :: server :: console</name>
  <description>The web console: its routes and its page.</description>

  <dependencies>
    <dependency>
      <groupId>dev.millrace</groupId>
      <artifactId>millrace-operations</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.ws.rs</groupId>
      <artifactId>jakarta.ws.rs-api</artifactId>
    </dependency>
    <!-- These three are plain ES modules in jars, so users build without Node. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>preact</artifactId>
      <!-- Update to 10.28.4 or later only. 10.26.5 to 10.28.1 can take JSON for an element (CVE-2026-22028), and 10.28.0 loses rows of lists. -->
      <version>10.26.4</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>htm</artifactId>
      <version>3.1.1</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>1.6.30</version>
      <scope>runtime</scope>
    </dependency>
    <!-- CodeMirror, the editor of queries. -->
    <dependency>
      <groupId>org.mvnpm.at.codemirror</groupId>
      <artifactId>commands</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.mvnpm.at.codemirror</groupId>
      <artifactId>lang-sql</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <!-- CodeMirror's modules ask for ranges of each other. src/lint/package.json has the same versions. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.mvnpm.at.codemirror</groupId><artifactId>autocomplete</artifactId><version>6.20.1</version></dependency>
      <dependency><groupId>org.mvnpm.at.codemirror</groupId><artifactId>commands</artifactId><version>6.10.3</version></dependency>
      <dependency><groupId>org.mvnpm.at.codemirror</groupId><artifactId>lang-sql</artifactId><version>6.8.0</version></dependency>
      <dependency><groupId>org.mvnpm.at.codemirror</groupId><artifactId>language</artifactId><version>6.12.3</version></dependency>
      <dependency><groupId>org.mvnpm.at.codemirror</groupId><artifactId>state</artifactId><version>6.6.0</version></dependency>
      <dependency><groupId>org.mvnpm.at.codemirror</groupId><artifactId>view</artifactId><version>6.41.0</version></dependency>
      <dependency><groupId>org.mvnpm.at.lezer</groupId><artifactId>common</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.mvnpm.at.lezer</groupId><artifactId>highlight</artifactId><version>1.2.3</version></dependency>
      <dependency><groupId>org.mvnpm.at.lezer</groupId><artifactId>lr</artifactId><version>1.4.8</version></dependency>
      <dependency><groupId>org.mvnpm.at.marijn</groupId><artifactId>find-cluster-break</artifactId><version>1.0.2</version></dependency>
      <dependency><groupId>org.mvnpm</groupId><artifactId>crelt</artifactId><version>1.0.6</version></dependency>
      <dependency><groupId>org.mvnpm</groupId><artifactId>style-mod</artifactId><version>4.1.3</version></dependency>
      <dependency><groupId>org.mvnpm</groupId><artifactId>w3c-keyname</artifactId><version>2.2.8</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- CodeMirror's modules and their licences go into this jar: 13 more jars would slow each start. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>editor</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <includeGroupIds>org.mvnpm</includeGroupIds>
              <includes>**/index.js,**/src/style-mod.js,**/LICENSE</includes>
              <outputDirectory>${project.build.outputDirectory}/dev/millrace/console/web/vendor/editor</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <fileMappers>
                <!-- view/6.41.0/dist/index.js becomes view.js, and its licence view.LICENSE. -->
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>.*/([^/]+)/\d[^/]*/.*(js|LICENSE)$</pattern>
                  <replacement>$1.$2</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
              </fileMappers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
