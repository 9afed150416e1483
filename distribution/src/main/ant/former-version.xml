<?xml version="1.0" encoding="UTF-8"?>
<!-- Run by the root pom's install phase, from its folder. Projects that name a former version then get this one. -->
<project name="former-version" default="install" xmlns:unless="ant:unless">
  <target name="install">
    <antcall target="redirect">
      <param name="former" value="0.1.0-SNAPSHOT"/>
    </antcall>
    <antcall target="redirect">
      <param name="former" value="0.2.0"/>
    </antcall>
    <antcall target="redirect">
      <param name="former" value="0.3.0"/>
    </antcall>
    <antcall target="redirect">
      <param name="former" value="0.4.0"/>
    </antcall>
  </target>

  <macrodef name="relocate">
    <attribute name="artifact"/>
    <sequential>
      <property name="@{artifact}.file" location="${repository}/io/rialto/@{artifact}/${former}/@{artifact}-${former}"/>
      <!-- Unlike a snapshot, a release that is installed must not change. -->
      <condition property="@{artifact}.isReleased">
        <and>
          <available file="${@{artifact}.file}.jar"/>
          <not>
            <contains string="${former}" substring="SNAPSHOT"/>
          </not>
        </and>
      </condition>
      <echo unless:set="@{artifact}.isReleased" file="${@{artifact}.file}.pom" encoding="UTF-8"><![CDATA[<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.rialto</groupId>
  <artifactId>@{artifact}</artifactId>
  <version>${former}</version>
  <distributionManagement>
    <relocation>
      <version>${version}</version>
    </relocation>
  </distributionManagement>
</project>
]]></echo>
    </sequential>
  </macrodef>

  <target name="redirect">
    <relocate artifact="cli"/>
    <relocate artifact="client"/>
    <relocate artifact="junit"/>
    <relocate artifact="machine"/>
    <relocate artifact="proto"/>
    <relocate artifact="sdk"/>
    <relocate artifact="tls"/>
    <relocate artifact="workloads"/>
    <!-- Maven follows no relocation to a parent, so this one is a copy. -->
    <property name="parent.folder" location="${repository}/io/rialto/machine-parent/${former}"/>
    <copy unless:set="machine.isReleased" file="common/machine-parent/pom.xml" tofile="${parent.folder}/machine-parent-${former}.pom"
          overwrite="true" encoding="UTF-8">
      <filterchain>
        <replacestring from="&lt;packaging&gt;" to="&lt;version&gt;${former}&lt;/version&gt;&lt;packaging&gt;"/>
      </filterchain>
    </copy>
  </target>
</project>
