<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>rialto</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>junit</artifactId>
  <name>junit</name>
  <description>Clusters for the tests of those who build on Rialto. Brings the programs, away from the tests' class path.</description>

  <dependencies>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>sdk</artifactId>
    </dependency>
    <!-- Whichever JUnit the tests have, from 5 on. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <!-- Built first so: its archive is what is copied. -->
          <dependency>
            <groupId>io.rialto</groupId>
            <artifactId>distribution</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <exclusions>
              <exclusion>
                <groupId>*</groupId>
                <artifactId>*</artifactId>
              </exclusion>
            </exclusions>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>programs</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="from" location="${project.basedir}/../target"/>
                <property name="to" location="${project.build.outputDirectory}/io/rialto/junit"/>
                <copy file="${from}/rialto-${project.version}.tar.gz" tofile="${to}/programs.tar.gz"/>
                <copy file="${from}/programs/build" tofile="${to}/build"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- What is in it is compressed. -->
            <compress>false</compress>
            <manifestEntries>
              <Automatic-Module-Name>io.rialto.junit</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

</project>
