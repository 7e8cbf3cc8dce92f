<?xml version="1.0" encoding="UTF-8"?>
<component-set>
  <components>
    <component>
      <role>org.codehaus.plexus.compiler.Compiler</role>
      <role-hint>javac-with-shared-plugins</role-hint>
      <implementation>dev.millrace.build.SharedPluginsCompiler</implementation>
    </component>
  </components>
</component-set>
