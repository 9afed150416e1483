<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>rialto</artifactId>
    <version>0.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>system-tests</artifactId>
  <name>system-tests</name>
  <description>Tests of the packaged programs, in clusters of real processes and containers.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>distribution</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>quote-proxy</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>browser</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-services</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Tests start hundreds of nodes: BuiltPrograms puts what makes that quick there. -->
          <environmentVariables>
            <RIALTO_ARCHIVES>${project.build.directory}/archives/of-tests</RIALTO_ARCHIVES>
          </environmentVariables>
        </configuration>
        <!-- All containers together get the share of the processors that one other process gets: beside another
             cluster their nodes starve. -->
        <executions>
          <execution>
            <id>default</id>
            <configuration>
              <excludes>
                <exclude>Container*IT</exclude>
                <exclude>io/rialto/distribution/*IT</exclude>
                <exclude>BenchCommandsIT</exclude>
                <exclude>CapacityIT</exclude>
                <exclude>FailoverIT</exclude>
                <exclude>LoadIT</exclude>
                <exclude>OverloadIT</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <id>containers</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <skipITs>${skipSeparateITs}</skipITs>
              <!-- Without the coverage agent, whose files are not in the containers. -->
              <environmentVariables>
                <RIALTO_JVM_OPTIONS>${testProgramJvm}</RIALTO_JVM_OPTIONS>
                <RIALTO_CLUSTER_JVM_OPTIONS>${testProgramJvm}</RIALTO_CLUSTER_JVM_OPTIONS>
              </environmentVariables>
              <includes>
                <include>Container*IT</include>
                <include>io/rialto/distribution/*IT</include>
              </includes>
            </configuration>
          </execution>
          <!-- They saturate all cores. -->
          <execution>
            <id>alone</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <skipITs>${skipSeparateITs}</skipITs>
              <forkCount>1</forkCount>
              <includes>
                <include>BenchCommandsIT</include>
                <include>CapacityIT</include>
                <include>FailoverIT</include>
                <include>LoadIT</include>
                <include>OverloadIT</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
