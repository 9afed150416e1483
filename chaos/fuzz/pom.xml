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
  <artifactId>fuzz</artifactId>
  <name>fuzz</name>
  <description>Fuzz targets for Rialto's parsers. The build runs them on their seeds; -Dfuzz=TARGET runs one under Jazzer.</description>

  <properties>
    <!-- There is nothing to install: only tests. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <unitTestProcesses>1</unitTestProcesses>
    <fuzz.seconds>300</fuzz.seconds>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>raft-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>node-tools</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>quote-proxy</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>workloads</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>console</artifactId>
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
    </plugins>
  </build>

  <profiles>
    <!-- chaos/fuzz/README.md -->
    <profile>
      <id>fuzz</id>
      <activation>
        <property>
          <name>fuzz</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>fuzz</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <property name="run" location="${project.build.directory}/fuzz/${fuzz}"/>
                    <mkdir dir="${run}/corpus"/>
                    <java classname="com.code_intelligence.jazzer.Jazzer" classpathref="maven.test.classpath"
                          fork="true" dir="${run}" failonerror="true">
                      <jvmarg line="-Xmx512m -XX:+UseSerialGC -XX:-OmitStackTraceInFastThrow -XX:+IgnoreUnrecognizedVMOptions"/>
                      <jvmarg line="-XX:+EnableDynamicAgentLoading"/>
                      <env key="RIALTO_LOG_LEVEL" value="error"/>
                      <arg line="--target_class=io.rialto.chaos.fuzz.JazzerEntry --target_args=${fuzz}"/>
                      <!-- This detector throws inside Netty's queues. Rialto does not use Unsafe itself. -->
                      <arg value="--disabled_hooks=com.code_intelligence.jazzer.sanitizers.UnsafeSanitizer"/>
                      <arg line="-max_total_time=${fuzz.seconds} -max_len=8192 -len_control=20 -timeout=25 -print_final_stats=1 corpus"/>
                    </java>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
