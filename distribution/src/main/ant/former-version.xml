<?xml version="1.0" encoding="UTF-8"?>
<!-- Run by the root pom's install phase, from its folder. Projects that name 0.1.0-SNAPSHOT then get this version. -->
<project name="former-version" default="install">
  <property name="former" value="0.1.0-SNAPSHOT"/>

  <macrodef name="relocate">
    <attribute name="artifact"/>
    <sequential>
      <echo file="${repository}/io/rialto/@{artifact}/${former}/@{artifact}-${former}.pom" encoding="UTF-8"><![CDATA[<project>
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

  <target name="install">
    <relocate artifact="cli"/>
    <relocate artifact="client"/>
    <relocate artifact="junit"/>
    <relocate artifact="machine"/>
    <relocate artifact="proto"/>
    <relocate artifact="sdk"/>
    <relocate artifact="tls"/>
    <relocate artifact="workloads"/>
    <!-- Maven follows no relocation to a parent, so this one is a copy. -->
    <copy file="common/machine-parent/pom.xml" tofile="${repository}/io/rialto/machine-parent/${former}/machine-parent-${former}.pom"
          overwrite="true" encoding="UTF-8">
      <filterchain>
        <replacestring from="&lt;packaging&gt;" to="&lt;version&gt;${former}&lt;/version&gt;&lt;packaging&gt;"/>
      </filterchain>
    </copy>
  </target>
</project>
