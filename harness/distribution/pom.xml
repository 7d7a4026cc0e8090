<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.sunder</groupId>
    <artifactId>sunder-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>sunder-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Sunder :: distribution</name>
  <description>Collects the jars that the launcher runs, in target/sunder/lib</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-cli</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>extensions</id>
      <activation>
        <file>
          <exists>${basedir}/../extensions/pom.xml</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-kafka-faults</artifactId>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-simulation</artifactId>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-known-bugs</artifactId>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-applications</artifactId>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-assess</artifactId>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-hunt</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <!-- The jars of an earlier build may have other names, and would stay on the class path. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>remove-earlier-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-runtime-dependencies</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/sunder/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
