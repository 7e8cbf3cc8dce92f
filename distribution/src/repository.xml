<?xml version="1.0" encoding="UTF-8"?>
<!-- Makes the package's Maven repository, with Ant. Sources and Javadoc are not compressed: the package's gzip makes them half as large
     as a jar would. All libraries have the same Javadoc, which the package stores once, and the manual shows. -->
<project default="repository">

  <macrodef name="library">
    <attribute name="module"/>
    <attribute name="artifact"/>
    <sequential>
      <local name="stem"/>
      <property name="stem" location="target/repository/dev/millrace/@{artifact}/${project.version}/@{artifact}-${project.version}"/>
      <copy file="../@{module}/target/consumer.pom" tofile="${stem}.pom"/>
      <copy file="../@{module}/target/@{artifact}-${project.version}.jar" tofile="${stem}.jar"/>
      <copy file="target/javadoc.jar" tofile="${stem}-javadoc.jar"/>
      <zip basedir="../@{module}/src/main/java" destfile="${stem}-sources.jar" compress="false"
           modificationtime="${project.build.outputTimestamp}"/>
      <!-- In this file, Maven notes the origin of a download, which it then hides from projects without that repository.
           A copy of the package's repository to the local one must clear the note. -->
      <touch file="target/repository/dev/millrace/@{artifact}/${project.version}/_remote.repositories"/>
    </sequential>
  </macrodef>

  <target name="javadoc">
    <delete dir="target/javadoc"/>
    <delete file="target/javadoc.jar"/>
    <loadresource property="api">
      <string value="${javadoc.sources}"/>
      <filterchain>
        <striplinebreaks/>
      </filterchain>
    </loadresource>
    <!-- Newer JDKs add megabytes of fonts. -->
    <condition property="fonts" value="--no-fonts" else="">
      <javaversion atleast="23"/>
    </condition>
    <javadoc destdir="target/javadoc" classpathref="maven.test.classpath" encoding="UTF-8" locale="en" failonerror="true"
             windowtitle="Millrace" doctitle="Millrace ${project.version}" notree="true" nohelp="true">
      <fileset dir="../streams-dsl/src/main/java" includes="${api}"/>
      <fileset dir="../streams-kafka/src/main/java" includes="${api}"/>
      <fileset dir="../schemas/serde/src/main/java" includes="${api}"/>
      <fileset dir="../connectors/contract/src/main/java" includes="${api}"/>
      <arg line="${fonts} -quiet -notimestamp -Xdoclint:all,-missing -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC"/>
    </javadoc>
    <zip basedir="target/javadoc" destfile="target/javadoc.jar" compress="false" modificationtime="${project.build.outputTimestamp}"/>
  </target>

  <target name="repository" depends="javadoc">
    <delete dir="target/repository"/>
    <library module="rows" artifact="millrace-rows"/>
    <library module="schemas/serde" artifact="millrace-avro-serde"/>
    <library module="streams-dsl" artifact="millrace-streams-dsl"/>
    <library module="streams-kafka" artifact="millrace-streams-kafka"/>
    <library module="connectors/contract" artifact="millrace-connector-contract"/>
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="target/repository" includes="**/*.pom,**/*.jar"/>
    </checksum>
  </target>
</project>
