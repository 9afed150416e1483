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

  <artifactId>machine-parent</artifactId>
  <packaging>pom</packaging>
  <name>machine-parent</name>
  <description>The parent of a custom state machine's project: builds target/NAME.jar for Rialto from a schema and Java sources.</description>

  <properties>
    <!-- A machine has a version of its own, and its authors format as they like. -->
    <rialto.version>0.5.0</rialto.version>
    <spotless.check.skip>true</spotless.check.skip>
    <!-- Whether a finding of the determinism checks fails the build. -->
    <rialto.determinism.strict>true</rialto.determinism.strict>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>machine</artifactId>
      <version>${rialto.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>${project.artifactId}</finalName>
    <plugins>
      <!-- Copies all classes but the model's for the check of iteration order, and finds state in the service's fields. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>service-and-model</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration combine.self="override">
              <target>
                <macrodef name="provider">
                  <attribute name="of"/>
                  <attribute name="property"/>
                  <sequential>
                    <loadresource property="@{property}" encoding="UTF-8" quiet="true">
                      <concat encoding="UTF-8" outputencoding="UTF-8">
                        <fileset dir="${project.build.outputDirectory}" includes="META-INF/services/io.rialto.machine.@{of}"
                                 erroronmissingdir="false"/>
                      </concat>
                      <filterchain>
                        <replaceregex pattern="#.*|\s" replace="" flags="g" byline="false"/>
                        <replacestring from="." to="/"/>
                      </filterchain>
                    </loadresource>
                  </sequential>
                </macrodef>
                <provider of="Model" property="rialto.model.path"/>
                <sync todir="${project.build.directory}/rules-classes" overwrite="true">
                  <fileset dir="${project.build.outputDirectory}" includes="**/*.class"
                           excludes="${rialto.model.path}.class,${rialto.model.path}$*.class" erroronmissingdir="false"/>
                </sync>
                <provider of="Service*" property="rialto.service.path"/>
                <exec executable="${java.home}/bin/javap" outputproperty="rialto.service.listing" failifexecutionfails="false">
                  <arg line="-private -verbose"/>
                  <arg file="${project.build.outputDirectory}/${rialto.service.path}.class"/>
                </exec>
                <property name="rialto.service.listing" value=""/>
                <!-- javap indents a field by two spaces, and its annotations by more. -->
                <loadresource property="rialto.service.fields" quiet="true">
                  <propertyresource name="rialto.service.listing"/>
                  <filterchain>
                    <replaceregex pattern="^ {2}\w[^({\n]*;\R( {4}.*\R)*? +io.rialto.machine.OutsideRules$" replace="" flags="gm"
                                  byline="false"/>
                    <containsregex pattern="^ {2}(?!.*\bfinal )\w[^({]* ([^ (){]+);$"
                                   replace="The service's field \1 is not final. Fields are not replicated: keep state in rows, or mark a field that no rule reads with @OutsideRules"/>
                  </filterchain>
                </loadresource>
                <property name="rialto.service.fields" value=""/>
                <fail message="${rialto.service.fields}">
                  <condition>
                    <and>
                      <istrue value="${rialto.determinism.strict}"/>
                      <length string="${rialto.service.fields}" trim="true" when="greater" length="0"/>
                    </and>
                  </condition>
                </fail>
                <concat taskname="fields">
                  <propertyresource name="rialto.service.fields"/>
                </concat>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <!-- Messages need a runtime as new as their protoc. This is that of 0.5.0, to which a node can be rolled back. -->
          <protoc>4.37.1</protoc>
          <!-- Messages only: the SDK carries them. -->
          <plugins combine.self="override"/>
          <failOnMissingSources>false</failOnMissingSources>
        </configuration>
      </plugin>
      <!-- Finds calls whose results differ between nodes, in the project's own classes. -->
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <version>3.11</version>
        <executions>
          <execution>
            <id>determinism</id>
            <phase>process-classes</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <failOnViolation>${rialto.determinism.strict}</failOnViolation>
              <failOnMissingClasses>false</failOnMissingClasses>
              <suppressAnnotations>
                <annotation>io.rialto.machine.OutsideRules</annotation>
              </suppressAnnotations>
              <!-- The default locale, charset and time zone. -->
              <bundledSignatures>
                <signature>jdk-unsafe-25</signature>
              </bundledSignatures>
              <signatures>
                @defaultMessage Clocks differ between nodes: use Context.timeMillis()
                java.lang.System#currentTimeMillis()
                java.lang.System#nanoTime()
                java.time.Clock
                java.time.InstantSource#system()
                java.time.Instant#now(**)
                java.time.LocalDate#now(**)
                java.time.LocalDateTime#now(**)
                java.time.LocalTime#now(**)
                java.time.MonthDay#now(**)
                java.time.OffsetDateTime#now(**)
                java.time.OffsetTime#now(**)
                java.time.Year#now(**)
                java.time.YearMonth#now(**)
                java.time.ZonedDateTime#now(**)
                java.util.Calendar#getInstance(**)
                java.util.Date#&lt;init&gt;()

                @defaultMessage Random values differ between nodes: count in a row, or let the client send the value
                java.lang.Math#random()
                java.lang.StrictMath#random()
                java.lang.System#identityHashCode(java.lang.Object)
                java.security.SecureRandom
                java.util.Collections#shuffle(java.util.List)
                java.util.Random#&lt;init&gt;()
                java.util.SplittableRandom#&lt;init&gt;()
                java.util.UUID#randomUUID()
                java.util.concurrent.ThreadLocalRandom
                java.util.random.RandomGenerator#getDefault()
                java.util.random.RandomGenerator#of(java.lang.String)

                @defaultMessage Rules do no I/O and do not look at the host: send what they need in a command
                java.io.File
                java.io.FileInputStream
                java.io.FileOutputStream
                java.io.FileReader
                java.io.FileWriter
                java.io.RandomAccessFile
                java.lang.ProcessBuilder
                java.lang.Runtime
                java.lang.System#getProperties()
                java.lang.System#getProperty(**)
                java.lang.System#getenv(**)
                java.lang.foreign.Linker
                java.net.DatagramSocket
                java.net.InetAddress
                java.net.ServerSocket
                java.net.Socket
                java.net.URL#openConnection(**)
                java.net.URL#openStream()
                java.net.http.**
                java.nio.channels.**
                java.nio.file.Files
                java.sql.DriverManager

                @defaultMessage Threads finish in a different order on each node
                java.lang.Thread
                java.util.Collection#parallelStream()
                java.util.Timer
                java.util.concurrent.Executors
                java.util.stream.BaseStream#parallel()
              </signatures>
            </configuration>
          </execution>
          <execution>
            <id>iteration-order</id>
            <phase>process-classes</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <failOnViolation>${rialto.determinism.strict}</failOnViolation>
              <failOnMissingClasses>false</failOnMissingClasses>
              <suppressAnnotations>
                <annotation>io.rialto.machine.OutsideRules</annotation>
              </suppressAnnotations>
              <classesDirectory>${project.build.directory}/rules-classes</classesDirectory>
              <!-- Constructors, because the signature of a class also matches its subclasses, such as LinkedHashMap. -->
              <signatures>
                @defaultMessage Iteration order differs between nodes: use a List, TreeMap, TreeSet, LinkedHashMap or LinkedHashSet
                java.util.HashMap#&lt;init&gt;(**)
                java.util.HashMap#newHashMap(int)
                java.util.HashSet#&lt;init&gt;(**)
                java.util.HashSet#newHashSet(int)
                java.util.Hashtable#&lt;init&gt;(**)
                java.util.IdentityHashMap#&lt;init&gt;(**)
                java.util.Map#copyOf(**)
                java.util.Map#of(**)
                java.util.Map#ofEntries(**)
                java.util.Set#copyOf(**)
                java.util.Set#of(**)
                java.util.WeakHashMap#&lt;init&gt;(**)
                java.util.WeakHashMap#newWeakHashMap(int)
                java.util.concurrent.ConcurrentHashMap#&lt;init&gt;(**)
                java.util.concurrent.ConcurrentHashMap#newKeySet(**)

                @defaultMessage Iteration order differs between nodes: pass TreeMap::new to toMap or groupingBy, or use toCollection
                java.util.stream.Collectors#groupingBy(java.util.function.Function)
                java.util.stream.Collectors#groupingBy(java.util.function.Function,java.util.stream.Collector)
                java.util.stream.Collectors#groupingByConcurrent(**)
                java.util.stream.Collectors#toConcurrentMap(**)
                java.util.stream.Collectors#toMap(java.util.function.Function,java.util.function.Function)
                java.util.stream.Collectors#toMap(java.util.function.Function,java.util.function.Function,java.util.function.BinaryOperator)
                java.util.stream.Collectors#toSet()
                java.util.stream.Collectors#toUnmodifiableMap(**)
                java.util.stream.Collectors#toUnmodifiableSet()
              </signatures>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Otherwise the next build would bundle into a jar that still holds the previous libraries. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <!-- A node has only the jar, so the jar holds its libraries. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>bundle</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>io.rialto:machine</exclude>
                  <exclude>com.google.protobuf:protobuf-java</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.EC</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>**/module-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
