<?xml version="1.0" encoding="UTF-8"?>
<!-- Maven 3.8 can't read annotations in the class files of Java 17. -->
<component-set>
  <components>
    <component>
      <role>org.apache.maven.lifecycle.internal.builder.Builder</role>
      <role-hint>tests-only</role-hint>
      <implementation>dev.millrace.scheduler.TestsOnlyBuilder</implementation>
      <requirements>
        <requirement>
          <role>org.apache.maven.lifecycle.internal.LifecycleModuleBuilder</role>
          <field-name>modules</field-name>
        </requirement>
        <requirement>
          <role>org.apache.maven.project.MavenProjectHelper</role>
          <field-name>artifacts</field-name>
        </requirement>
      </requirements>
    </component>
  </components>
</component-set>
