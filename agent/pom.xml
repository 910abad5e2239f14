<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.discovery</groupId>
    <artifactId>discovery</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>discovery-agent-parent</artifactId>
  <packaging>pom</packaging>
  <name>discovery: modules of the agent</name>

  <modules>
    <module>testing/progress</module>
    <module>testing/fixtures</module>
    <module>base/runtime</module>
    <module>core/raft</module>
    <module>core/gossip</module>
    <module>core/catalog</module>
    <module>core/acl</module>
    <module>core/localstate</module>
    <module>core/dns</module>
    <module>core/federation</module>
    <module>base/document</module>
    <module>base/os</module>
    <module>base/tls</module>
    <module>rpc</module>
    <module>backend</module>
    <module>server</module>
    <module>serf</module>
    <module>config</module>
    <module>local</module>
    <module>api</module>
    <module>command</module>
    <module>features</module>
    <module>agent</module>
    <module>cli</module>
    <module>testing/simulator</module>
    <module>dist</module>
    <module>testing/architecture</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- testing/fuzz.bash; no part of the build -->
    <profile>
      <id>fuzz</id>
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
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>class-path</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <outputFile>${project.build.directory}/fuzz-class-path</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
