<?xml version="1.0" encoding="UTF-8"?>
<!-- The steps of the root pom's coverage profile, which sets the properties. -->
<project xmlns:jacoco="antlib:org.jacoco.ant">
  <target name="agent">
    <mkdir dir="${coverage}/data"/>
    <mkdir dir="${coverage}/writer"/>
    <copy tofile="${coverage}/jacocoagent.jar">
      <javaresource name="jacocoagent.jar"/>
    </copy>
    <javac srcdir=".ci/coverage" destdir="${coverage}/writer" classpath="${coverage}/jacocoagent.jar"
           release="${maven.compiler.release}" includeantruntime="false" fork="true"/>
    <jar destfile="${coverage}/writer.jar" basedir="${coverage}/writer">
      <manifest>
        <attribute name="Premain-Class" value="CoverageWriter"/>
        <attribute name="Class-Path" value="jacocoagent.jar"/>
      </manifest>
    </jar>
  </target>

  <target name="report">
    <jacoco:report>
      <executiondata>
        <fileset dir="${coverage}/data" includes="*.exec"/>
      </executiondata>
      <structure name="Rialto">
        <classfiles>
          <fileset dir="." followsymlinks="false" includes="*/target/classes/io/rialto/**/*.class,*/*/target/classes/io/rialto/**/*.class"
                   excludes="target/**,proto/**,chaos/microbench/**"/>
        </classfiles>
        <sourcefiles encoding="UTF-8">
          <dirset dir="." followsymlinks="false" includes="*/src/main/java,*/*/src/main/java" excludes="target/**"/>
        </sourcefiles>
      </structure>
      <html destdir="${coverage}/report"/>
      <xml destfile="${coverage}/report.xml"/>
    </jacoco:report>
  </target>
</project>
