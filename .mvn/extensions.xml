<?xml version="1.0" encoding="UTF-8"?>
<extensions>
  <!-- The builder "smart" of maven.config. It starts the longest chain of modules first; Maven's own leaves a core idle at the end. -->
  <extension>
    <groupId>io.takari.maven</groupId>
    <artifactId>takari-smart-builder</artifactId>
    <version>1.2.0</version>
  </extension>
</extensions>
