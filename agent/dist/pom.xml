<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.discovery</groupId>
    <artifactId>discovery-agent-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>discovery-dist</artifactId>
  <name>discovery: runtime image and distribution</name>

  <properties>
    <!-- Plain ./run and ./test do not wait for the training. -->
    <start.caches>true</start.caches>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-cli</artifactId>
    </dependency>
    <!-- dnsjava and JGit log through SLF4J, which warns if it has no provider -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- not in the runtime image: it and its libraries become lib/git -->
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-jgit</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- for the training runs only -->
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-fixtures</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/main/filtered</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <configuration>
          <propertiesEncoding>UTF-8</propertiesEncoding>
        </configuration>
      </plugin>
      <!-- The jar of a module or library that is no longer used must not stay in the distribution. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-jars</id>
            <phase>initialize</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/jars</directory>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}/git-jars</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/jars</outputDirectory>
              <!-- annotations for the compiler only -->
              <excludeArtifactIds>jspecify</excludeArtifactIds>
            </configuration>
          </execution>
          <execution>
            <id>git-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <outputDirectory>${project.build.directory}/git-jars</outputDirectory>
              <excludeArtifactIds>discovery-fixtures</excludeArtifactIds>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
          <!-- groups and versions of those jars, for the SBOM -->
          <execution>
            <id>coordinates</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>list</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/dependencies.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/discovery: see the package documentation of io.discovery.dist -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>assemble</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <!-- jlink ends before the optimising compiler pays off. -->
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-classpath</argument>
                <argument>${project.build.outputDirectory}:${project.basedir}/../testing/fixtures/target/classes:${project.build.directory}/jars/*</argument>
                <argument>io.discovery.dist.Assemble</argument>
                <argument>${project.build.directory}</argument>
                <argument>${project.build.directory}/jars</argument>
                <argument>${project.build.directory}/git-jars</argument>
                <argument>${project.basedir}/src/main/sh/discovery</argument>
                <argument>${project.basedir}/../..</argument>
                <argument>${start.caches}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
