<?xml version="1.0" encoding="UTF-8"?>
<!-- Run by the distribution's pom, from its folder. -->
<project name="distribution">
  <property name="programs" location="target/programs"/>

  <!--
    All programs in one folder, as they are installed. They share most libraries; each names its own in its manifest.
    raft-node.jar, quote-proxy.jar and console.jar run those servers, and rialto.jar runs all other subcommands. node-tools.jar
    is the worker JVM that backup, restore, inspect and cluster recover start.
  -->
  <target name="programs">
    <!-- The launcher takes a folder without this file for one that is not built. -->
    <delete file="${programs}/build"/>
    <delete>
      <fileset dir="target" includes="rialto?0.1.0*,rialto?0.2.0*,rialto?0.3.0*,rialto?0.4.0*"/>
    </delete>
    <drop-unused-libraries dir="target" jar="rialto.jar"/>
    <drop-unused-libraries dir="../raft-node/main/target" jar="raft-node.jar"/>
    <drop-unused-libraries dir="../quote-proxy/target" jar="quote-proxy.jar"/>
    <drop-unused-libraries dir="../client/console/target" jar="console.jar"/>
    <copy todir="${programs}" flatten="true">
      <fileset file="target/rialto.jar"/>
      <fileset file="../raft-node/main/target/raft-node.jar"/>
      <fileset file="../raft-node/tools/target/node-tools.jar"/>
      <fileset file="../quote-proxy/target/quote-proxy.jar"/>
      <fileset file="../client/console/target/console.jar"/>
    </copy>
    <sync todir="${programs}/lib">
      <fileset dir="target/lib"/>
      <fileset dir="../raft-node/main/target/lib" excludes="rocksdbjni-*.jar"/>
      <fileset dir="../quote-proxy/target/lib"/>
      <fileset dir="../client/console/target/lib"/>
      <preserveintarget includes="${rocksdb.jar}"/>
    </sync>
    <!-- RocksDB with its native code for Linux (glibc and musl) and macOS, each on x86-64 and arm64. -->
    <available property="rocksdb.trimmed" file="${programs}/lib/${rocksdb.jar}"/>
    <antcall target="trim-rocksdb"/>
    <!-- A name for this build: by it the launcher knows what it made for an earlier one. -->
    <delete dir="target/sums"/>
    <checksum algorithm="SHA-256" totalproperty="sum" todir="target/sums">
      <fileset dir="${programs}"/>
      <fileset dir="." includes="jvm/*,scripts/*"/>
      <fileset file="../rialto"/>
      <fileset file="../examples/bookstore/target/bookstore.jar"/>
      <fileset file="../examples/locks/target/locks.jar"/>
    </checksum>
    <echo file="${programs}/build" message="${sum}${line.separator}"/>
    <!-- Whatever the umask: the image runs them as another user. -->
    <chmod perm="a+rX" type="both">
      <fileset dir="target" includes="programs/**"/>
    </chmod>
  </target>

  <target name="trim-rocksdb" unless="rocksdb.trimmed">
    <delete file="target/${rocksdb.jar}"/>
    <zip destfile="target/${rocksdb.jar}" level="3" modificationtime="${project.build.outputTimestamp}">
      <zipfileset src="../raft-node/main/target/lib/${rocksdb.jar}"
                  excludes="librocksdbjni-win*,librocksdbjni-linux32*,*-ppc64le*,*-s390x*,*-riscv64*"/>
    </zip>
    <move file="target/${rocksdb.jar}" todir="${programs}/lib"/>
  </target>

  <!-- The checkout's container files with the paths of the archive. -->
  <target name="container-files">
    <copy todir="target/container-files" overwrite="true">
      <fileset dir=".." includes="Dockerfile,.dockerignore,compose.yaml"/>
      <filterchain>
        <replaceregex pattern="distribution/(target/)?" replace="" flags="g"/>
      </filterchain>
    </copy>
  </target>

  <!-- The manual, with the schemas, examples and READMEs that users' pages link to, at their paths in the checkout. -->
  <target name="manual">
    <delete dir="target/manual"/>
    <copy todir="target/manual">
      <fileset dir="..">
        <include name="docs/**"/>
        <include name="CHANGELOG.md"/>
        <include name="LICENSE"/>
        <include name="SECURITY.md"/>
        <include name="chaos/bench/*.md"/>
        <include name="chaos/checker/README.md"/>
        <include name="examples/*/README.md"/>
        <include name="examples/*/src/main/protobuf/*.proto"/>
        <include name="examples/grpc-node/*.json"/>
        <include name="examples/grpc-node/*.ts"/>
        <exclude name="examples/grpc-node/package-lock.json"/>
        <include name="examples/trading-bot/bot.ts"/>
        <include name="proto/src/main/protobuf/*.proto"/>
        <include name="quote-proxy/README.md"/>
        <include name="raft-node/ratis/README.md"/>
        <include name="workloads/files/*"/>
      </fileset>
    </copy>
    <exec executable="${java.home}/bin/java" failonerror="true">
      <arg value="-XX:TieredStopAtLevel=1"/>
      <arg file="src/main/ant/UnlinkSources.java"/>
      <arg file="target/manual"/>
    </exec>
  </target>

  <!-- Maven does not know of the libraries inside ratis-thirdparty-misc, but that jar lists them. -->
  <target name="licence-list">
    <concat destfile="target/notices/THIRD-PARTY.txt" encoding="UTF-8">
      <file file="target/notices/dependencies.txt"/>
      <string value="&#10;ratis-thirdparty-misc contains shaded copies of libraries. This is its own list of them and their dependencies:&#10;"/>
      <zipentry zipfile="${shaded.jar}" name="META-INF/DEPENDENCIES"/>
    </concat>
  </target>

  <!-- A library's former version, which a checkout has kept from an earlier build, would be packaged too, and come first in lib/*. -->
  <macrodef name="drop-unused-libraries">
    <attribute name="dir"/>
    <attribute name="jar"/>
    <sequential>
      <loadresource property="@{jar}.libraries" encoding="UTF-8">
        <zipentry zipfile="@{dir}/@{jar}" name="META-INF/MANIFEST.MF"/>
        <filterchain>
          <tokenfilter>
            <filetokenizer/>
            <replaceregex pattern="\r?\n " replace="" flags="g"/>
            <replaceregex pattern=".*Class-Path: ([^\r\n]*).*" replace="\1" flags="s"/>
          </tokenfilter>
        </filterchain>
      </loadresource>
      <delete>
        <fileset dir="@{dir}" includes="lib/*.jar" excludes="${@{jar}.libraries}"/>
      </delete>
    </sequential>
  </macrodef>
</project>
