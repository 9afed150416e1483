<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.rialto</groupId>
  <artifactId>rialto</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>rialto</name>
  <description>A replicated, fault-tolerant trading service: Raft, RocksDB, signed quotes, chaos.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>proto</module>
    <module>common/tls</module>
    <module>common/metrics</module>
    <module>common/process</module>
    <module>common/machine</module>
    <module>common/machine-parent</module>
    <module>raft-node/ratis</module>
    <module>raft-node/runtime</module>
    <module>raft-node/trading</module>
    <module>raft-node/server</module>
    <module>raft-node/trading-app</module>
    <module>raft-node/custom-app</module>
    <module>raft-node/main</module>
    <module>raft-node/tools</module>
    <module>quote-proxy</module>
    <module>examples/bookstore</module>
    <module>examples/locks</module>
    <module>client</module>
    <module>workloads</module>
    <module>chaos</module>
    <module>distribution</module>
    <module>distribution/junit</module>
    <module>chaos/fuzz</module>
    <module>chaos/raft-search</module>
    <module>chaos/system-tests</module>
    <module>chaos/mutants</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <!-- The modules' version. machine-parent fixes it, because a state machine's project has a version of its own. -->
    <rialto.version>${project.version}</rialto.version>
    <ratis.version>3.3.1</ratis.version>
    <ratis-thirdparty.version>1.1.2</ratis-thirdparty.version>
    <byte-buddy.version>1.18.18</byte-buddy.version>
    <grpc.version>1.86.0</grpc.version>
    <netty.version>4.2.22.Final</netty.version>
    <protobuf.version>4.37.1</protobuf.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <aws.version>2.61.10</aws.version>
    <caffeine.version>3.3.1</caffeine.version>
    <micrometer.version>1.18.1</micrometer.version>
    <!-- The one that Micrometer is built with. -->
    <prometheus.version>1.10.0</prometheus.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.2</progressbar.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <zstd.version>1.6.0-3</zstd.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- SnakeYAML reads the alert rules, for the test that generates their reference. -->
    <snakeyaml.version>2.7</snakeyaml.version>
    <jmh.version>1.37</jmh.version>
    <jetty.version>12.1.16</jetty.version>
    <lit-html.version>3.3.3</lit-html.version>
    <uplot.version>1.6.30</uplot.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <awaitility.version>4.4.1</awaitility.version>
    <jacoco.version>0.8.16</jacoco.version>
    <archunit.version>1.5.1</archunit.version>
    <!-- Only the profile lint uses it. -->
    <error-prone.version>2.54.0</error-prone.version>
    <!-- 1.37 fails in Spotless, and 2.0 would reformat every file. -->
    <google-java-format.version>1.36.1</google-java-format.version>
    <!-- Set by the profile unknown-jdks. -->
    <unknownJdk>false</unknownJdk>
    <spotless.check.skip>${unknownJdk}</spotless.check.skip>
    <maven.javadoc.failOnWarnings>true</maven.javadoc.failOnWarnings>
    <!-- They take long: only the profile of that name tries them. That they still fit the code is always looked at. -->
    <skipMutants>true</skipMutants>
    <!-- Tests that take long run in the profile of that name, and whenever a promise or a test is named. -->
    <excludedGroups>full</excludedGroups>
    <skipTests>false</skipTests>
    <skipITs>false</skipITs>
    <skipSeparateITs>${skipITs}</skipSeparateITs>
    <!-- For each module. Two modules are built at a time (.mvn/maven.config), and most tests wait for something. -->
    <unitTestProcesses>2</unitTestProcesses>
    <clusterTestProcesses>2</clusterTestProcesses>
    <!-- JVM flags for tests that only some hosts support; .ci/run sets them. -->
    <hostJvm/>
    <!-- Tests end before C2 pays, and load thousands of classes that javac has just checked. -->
    <quickJvm>${hostJvm} -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</quickJvm>
    <!-- Set by the coverage profile. -->
    <coverageJvm/>
    <testJvm>${quickJvm} ${coverageJvm} -XX:+UseSerialGC</testJvm>
    <!-- For the nodes and other programs that tests start: C1 leaves start-up code alone, the heap and the class data
         archive are not read in advance, and Netty does not load the flight recorder. -->
    <testProgramJvm>${quickJvm} -XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3CompileThreshold=5000 -XX:-VerifySharedSpaces -Dio.netty.jfr.enabled=false -Dorg.apache.ratis.thirdparty.io.netty.jfr.enabled=false</testProgramJvm>
    <!-- Tests may use native code and Unsafe, like the programs. -->
    <argLine>${testJvm} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</argLine>
    <!-- A test that hangs fails, and its output says what each thread was at. -->
    <testPatience>
      junit.jupiter.execution.timeout.default = 10 m
      junit.jupiter.execution.timeout.thread.mode.default = separate_thread
      junit.jupiter.execution.timeout.threaddump.enabled = true
      junit.jupiter.execution.timeout.mode = disabled_on_debug
    </testPatience>
    <testReports/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- The modules. -->
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>proto</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>tls</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>metrics</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>machine</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>runtime</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>trading</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>scripted-node</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>browser</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>sdk</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>cli</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>console</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>workloads</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>cluster</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>checker</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>bench</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>faults</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>process</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>admin</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>demo</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>distribution</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>junit</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>quote-proxy</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>node-server</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>trading-app</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>custom-app</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>raft-node</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>node-tools</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rialto</groupId>
        <artifactId>patched-ratis-server</artifactId>
        <version>${rialto.version}</version>
      </dependency>
      <!-- Byte Buddy: applies our safety patches to Ratis at build time. Its agent lets tests watch and stall file I/O. -->
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy</artifactId>
        <version>${byte-buddy.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy-agent</artifactId>
        <version>${byte-buddy.version}</version>
      </dependency>
      <!-- Ratis: the Raft engine. raft-node/ratis/README.md says how to upgrade it. -->
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <!-- The Raft port's Netty and gRPC: the version that Ratis asks for lacks their security fixes. -->
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-thirdparty-misc</artifactId>
        <version>${ratis-thirdparty.version}</version>
      </dependency>
      <!-- Netty, under gRPC: the version that gRPC asks for lacks the security fixes of 4.2.18. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- gRPC: every public interface, and the one to the quote proxy. -->
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- S3, for the audit archive and backups, over the JDK's own HTTP connections. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${aws.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The default credential chain loads these by name: for roles, single sign-on and `aws login`. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sts</artifactId>
        <version>${aws.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sso</artifactId>
        <version>${aws.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>ssooidc</artifactId>
        <version>${aws.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>signin</artifactId>
        <version>${aws.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>url-connection-client</artifactId>
        <version>${aws.version}</version>
      </dependency>
      <!-- Compresses the audit archive. -->
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd.version}</version>
      </dependency>
      <!-- gRPC asks for Guava's Android build; every program gets the JRE build. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>33.8.0-jre</version>
      </dependency>
      <!-- Gson, which gRPC and protobuf bring: one version, so that the SBOM lists what is shipped. -->
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.15.0</version>
      </dependency>
      <!-- Guava's annotations: one version, since the programs share a lib folder. -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.1</version>
      </dependency>
      <!-- Protocol Buffers: the contracts and the log's entries; the run time is at least as new as protoc. -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- RocksDB: the home of each node's state. -->
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <!-- Bouncy Castle: Argon2id, which keeps passwords, and the making of certificates. -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <!-- Checks the HTTP API's answers against its OpenAPI file, in tests. -->
      <dependency>
        <groupId>com.atlassian.oai</groupId>
        <artifactId>openapi-request-validator-core</artifactId>
        <version>3.0.0</version>
      </dependency>
      <!-- That validator uses Jackson 2, and would get a mixture of its versions. The programs have only its annotations. -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>2.23.1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Caffeine: the quote proxy's cache of quotes and a node's of past prices, each with single flight. -->
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>${caffeine.version}</version>
      </dependency>
      <!-- Micrometer: counters and gauges for Prometheus; and what Prometheus' own library tells of each JVM. -->
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <!-- picocli: every command line. -->
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <!-- progressbar: progress of long work on a terminal. -->
      <dependency>
        <groupId>me.tongfei</groupId>
        <artifactId>progressbar</artifactId>
        <version>${progressbar.version}</version>
      </dependency>
      <!-- JMH: what single steps cost. -->
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <!-- Jazzer: coverage-guided fuzzing of the parsers. Only a fuzzing run resolves it. -->
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer</artifactId>
        <version>0.30.0</version>
      </dependency>
      <!-- HdrHistogram: latency distributions. -->
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <!-- Jackson: the JSON forms of the command line, and the replies of HTTP price sources. -->
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Jetty's core: the console's HTTP and WebSockets, without servlets. -->
      <dependency>
        <groupId>org.eclipse.jetty.websocket</groupId>
        <artifactId>jetty-websocket-jetty-server</artifactId>
        <version>${jetty.version}</version>
      </dependency>
      <!-- lit-html: templates of the console's page, which need no build. -->
      <dependency>
        <groupId>org.mvnpm</groupId>
        <artifactId>lit-html</artifactId>
        <version>${lit-html.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>uplot</artifactId>
        <version>${uplot.version}</version>
      </dependency>
      <!-- SLF4J: Ratis and Jetty log through it, and its bridge brings in gRPC and the JDK. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>jul-to-slf4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- Logback: the programs' log, with a level for each logger, filters and JSON lines. -->
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <!-- Testcontainers: finds the container engine and talks to it. -->
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>testcontainers</artifactId>
        <version>${testcontainers.version}</version>
      </dependency>
      <!-- Commons CSV: quoted values in workload files and rosters that spreadsheets have written. -->
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>1.14.1</version>
      </dependency>
      <!-- Commons IO: the byte order marks of users' files. Both neighbours bring it too. -->
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>2.22.0</version>
      </dependency>
      <!-- Commons Compress: what an image is made of goes to the engine as a tar archive, which Testcontainers needs too;
           and workload files packed with gzip, also in several parts, which the JDK's own reader may cut short. -->
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>1.28.0</version>
      </dependency>
      <!-- Playwright: the console's page in a real browser. Its driver and the browser are the system's
           (.ci/README.md): the bundle has both for all systems. -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>1.66.1</version>
        <exclusions>
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- JUnit, AssertJ, Awaitility, ArchUnit: tests, readable assertions, waiting for conditions, and the house's
           arrows as rules. Properties run on seeded logs of our own: jqwik's engine is not built for JUnit 6. -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <!-- protoc's code falls through in switches, and Ratis' classes have annotations that it does not ship. -->
              <arg>-Xlint:all,-processing,-serial,-options,-fallthrough,-classfile</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <!-- Names the commit in a program's jar, without needing git itself. A module sets commit.package. -->
        <plugin>
          <groupId>io.github.git-commit-id</groupId>
          <artifactId>git-commit-id-maven-plugin</artifactId>
          <version>10.1.1</version>
          <executions>
            <execution>
              <goals>
                <goal>revision</goal>
              </goals>
              <phase>prepare-package</phase>
            </execution>
          </executions>
          <configuration>
            <dotGitDirectory>${maven.multiModuleProjectDirectory}/.git</dotGitDirectory>
            <failOnNoGitDirectory>false</failOnNoGitDirectory>
            <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
            <generateGitPropertiesFile>true</generateGitPropertiesFile>
            <generateGitPropertiesFilename>${project.build.outputDirectory}/${commit.package}/commit.properties</generateGitPropertiesFilename>
            <includeOnlyProperties>
              <includeOnlyProperty>^git.commit.id.abbrev$</includeOnlyProperty>
              <includeOnlyProperty>^git.dirty$</includeOnlyProperty>
            </includeOnlyProperties>
          </configuration>
        </plugin>
        <!-- For those who build on a module: its sources, and what they say to users. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <phase>verify</phase>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <!-- On the class path, as all is compiled. -->
            <legacyMode>true</legacyMode>
            <!-- Its pages would be older than the classes that they link to. -->
            <detectOfflineLinks>false</detectOfflineLinks>
            <detectJavaApiLink>false</detectJavaApiLink>
          </configuration>
          <executions>
            <execution>
              <id>javadoc</id>
              <phase>verify</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <environmentVariables>
              <!-- A test that lacks S3 credentials must not ask a metadata service for them. -->
              <AWS_EC2_METADATA_DISABLED>true</AWS_EC2_METADATA_DISABLED>
              <!-- As the launcher sets it. -->
              <LANGUAGE>C</LANGUAGE>
              <!-- No test reaches a developer's own cluster. -->
              <RIALTO_ENDPOINTS/>
              <RIALTO_TLS/>
            </environmentVariables>
            <forkCount>${unitTestProcesses}</forkCount>
            <properties>
              <!-- Classes that say so run their tests at the same time: those whose tests mostly wait. -->
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = true
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = 8
                ${testPatience}
                ${testReports}
              </configurationParameters>
            </properties>
            <!-- In raft-node and chaos, the long ones come first so. -->
            <runOrder>reversealphabetical</runOrder>
            <!-- What tests print is kept under target/surefire-reports, and failsafe's beside it. -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- By itself, Failsafe ignores -DskipTests. -->
            <skipTests>${skipTests}</skipTests>
            <forkCount>${clusterTestProcesses}</forkCount>
            <environmentVariables>
              <!-- For .ci/object-stores: no test uses a developer's own credentials, or asks a metadata service. -->
              <AWS_ACCESS_KEY_ID>rialto-test</AWS_ACCESS_KEY_ID>
              <AWS_SECRET_ACCESS_KEY>rialto-test-secret</AWS_SECRET_ACCESS_KEY>
              <AWS_REGION>us-east-1</AWS_REGION>
              <AWS_EC2_METADATA_DISABLED>true</AWS_EC2_METADATA_DISABLED>
              <!-- As the launcher sets it. -->
              <LANGUAGE>C</LANGUAGE>
              <!-- No test reaches a developer's own cluster. -->
              <RIALTO_ENDPOINTS/>
              <RIALTO_TLS/>
              <RIALTO_JVM_OPTIONS>${testProgramJvm} ${coverageJvm}</RIALTO_JVM_OPTIONS>
              <RIALTO_CLUSTER_JVM_OPTIONS>${testProgramJvm} ${coverageJvm}</RIALTO_CLUSTER_JVM_OPTIONS>
            </environmentVariables>
            <properties>
              <configurationParameters>
                ${testPatience}
                ${testReports}
              </configurationParameters>
            </properties>
            <runOrder>reversealphabetical</runOrder>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <!-- A program is its jar beside a lib folder: one short class path, which class data sharing needs. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <execution>
              <id>lib</id>
              <phase>package</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- One format for all Java: checked by verify, applied by spotless:apply. Generated sources are under target,
             outside the folders named here. -->
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format</id>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
          <configuration>
            <protoc>${protobuf.version}</protoc>
            <plugins>
              <plugin kind="binary-maven">
                <groupId>io.grpc</groupId>
                <artifactId>protoc-gen-grpc-java</artifactId>
                <version>${grpc.version}</version>
                <options>@generated=omit</options>
              </plugin>
            </plugins>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
      <!-- These two are not inherited: users' state machines descend from this pom. -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>tool-versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Rialto's build needs Maven 3.10 or newer. Run ./mvnw, which downloads it.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>25</version>
                  <message>Rialto's build needs JDK 25 or newer, and this is ${java.version}. Set JAVA_HOME to one.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- In a linked worktree .git is a file, and the plugin would name the main checkout's commit. None is better. -->
    <profile>
      <id>commit-unknown</id>
      <activation>
        <file>
          <missing>${maven.multiModuleProjectDirectory}/.git/HEAD</missing>
        </file>
      </activation>
      <properties>
        <maven.gitcommitid.skip>true</maven.gitcommitid.skip>
      </properties>
    </profile>
    <!-- All tests: chaos/README.md. -Dgroups=P1 runs all of that promise. -->
    <profile>
      <id>full</id>
      <activation>
        <property>
          <name>groups</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
      </properties>
    </profile>
    <profile>
      <id>test-by-name</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
      </properties>
    </profile>
    <profile>
      <id>cluster-test-by-name</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
        <!-- They run with the others then. -->
        <skipSeparateITs>true</skipSeparateITs>
      </properties>
    </profile>
    <!-- Breaks the code on purpose, one patch after the other, and shows which test notices: chaos/mutants/README.md. -->
    <profile>
      <id>mutants</id>
      <properties>
        <skipTests>true</skipTests>
        <skipMutants>false</skipMutants>
      </properties>
    </profile>
    <!-- Has JUnit write its own reports, for .ci/check-skips. -->
    <profile>
      <id>junit-reports</id>
      <properties>
        <testReports>
          junit.platform.reporting.open.xml.enabled = true
          junit.platform.reporting.output.dir = target/junit-reports/{uniqueNumber}
        </testReports>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-reporting</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Measures the coverage of tests and of the programs that they start: .ci/README.md. The agent is not
         passed in JAVA_TOOL_OPTIONS, which a JVM announces on standard error. -->
    <profile>
      <id>coverage</id>
      <properties>
        <coverage>${maven.multiModuleProjectDirectory}/target/coverage</coverage>
        <coverageJvm>-javaagent:${coverage}/writer.jar=${coverage}</coverageJvm>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <inherited>false</inherited>
            <dependencies>
              <dependency>
                <groupId>org.jacoco</groupId>
                <artifactId>org.jacoco.ant</artifactId>
                <version>${jacoco.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>agent</id>
                <phase>initialize</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <ant antfile=".ci/coverage/build.xml" target="agent"/>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <configuration>
                  <target>
                    <ant antfile=".ci/coverage/build.xml" target="report"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Has Error Prone look at the code while it is compiled. It works on the compiler's own classes, to which
         .ci/error-prone.flags gives Maven access. .ci/lint reports what is found in new code. -->
    <profile>
      <id>lint</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <compilerArgs combine.children="append">
                <arg>-Xmaxwarns</arg>
                <arg>10000</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- What becomes of futures is told to listeners, addresses are numbers, not names, and the sources use
                     none of Error Prone's annotations. The last two checks would only restyle working code. -->
                <arg>-Xplugin:ErrorProne -XepAllErrorsAsWarnings -XepExcludedPaths:.*/target/generated-sources/.* -Xep:FutureReturnValueIgnored:OFF -Xep:AddressSelection:OFF -Xep:AnnotateFormatMethod:OFF -Xep:UnnamedVariable:OFF -Xep:IfChainToSwitch:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- What single steps of a command cost: chaos/bench/README.md. Continuous integration builds it, too. -->
    <profile>
      <id>microbench</id>
      <activation>
        <property>
          <name>env.RIALTO_CI</name>
        </property>
      </activation>
      <modules>
        <module>chaos/microbench</module>
      </modules>
    </profile>
    <!-- A JDK that the formatter does not know, or whose javadoc has new warnings, must not fail a user's build. -->
    <profile>
      <id>unknown-jdks</id>
      <activation>
        <jdk>[26,)</jdk>
      </activation>
      <properties>
        <unknownJdk>true</unknownJdk>
        <maven.javadoc.failOnError>false</maven.javadoc.failOnError>
        <maven.javadoc.failOnWarnings>false</maven.javadoc.failOnWarnings>
        <argLine>${testJvm} -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --enable-final-field-mutation=ALL-UNNAMED -Dnet.bytebuddy.experimental=true</argLine>
      </properties>
    </profile>
  </profiles>
</project>
